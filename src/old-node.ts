/**
 * Returns an error message if this Node.js lacks `URL.canParse` and so is too old, otherwise undefined. Some
 * runners use the Node.js of the job's container, whatever action.yml asks for.
 */
export const whyNodeTooOld = (version: string, hasCanParse: boolean): string | undefined =>
  hasCanParse
    ? undefined
    : `etcd-deploy needs Node.js 20 or newer, and this is ${version}; no host was contacted. ` +
      'Install a newer one, or run this in a container that has one.'
