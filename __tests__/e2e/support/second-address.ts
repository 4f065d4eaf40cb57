/** Returns an unused address in a lab host's subnet, which a test can add to that host. */
export const secondAddress = (address: string): string =>
  address.replace(/\d+$/, (last) => String(Number(last) + 100))
