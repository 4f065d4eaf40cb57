import type { Desired } from '../src/cluster/desired.js'
import type { RequestFields, RunRequest } from '../src/cluster/request.js'

/** Returns the request whose assumed state is `desired`, for tests that bypass the input parser. */
export const requestOf = ({ layout, ...settings }: Desired): RunRequest => {
  const fields: RequestFields = { ...settings, requestedLayout: layout }
  return fields as RunRequest
}
