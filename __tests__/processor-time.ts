/**
 * Returns the CPU time of some work in milliseconds. Unlike wall time, it does not grow on a busy machine.
 */
export const processorMs = (work: () => unknown): number => {
  const began = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(began)
  return (user + system) / 1000
}
