/** Tells how clients must change their endpoints, given the client URLs. Empty if they are the same. */
export const describeEndpointChange = (
  before: readonly string[],
  after: readonly string[],
): readonly string[] => {
  const [gone, added] = [missingIn(after, before), missingIn(before, after)]
  if (gone === '' && added === '') return []
  const action = !added
    ? `remove ${gone} from`
    : !gone
      ? `add ${added} to`
      : `replace ${gone} with ${added} in`
  return [`${action} the endpoints of every client, such as --etcd-servers of kube-apiserver`]
}

const missingIn = (list: readonly string[], urls: readonly string[]): string =>
  urls.filter((url) => !list.includes(url)).join(', ')
