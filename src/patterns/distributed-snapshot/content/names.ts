/** The letter in a bank's display name: A for n1, B for n2, and so on. */
export function bankLetter(id: string): string {
  return String.fromCharCode('A'.charCodeAt(0) + Number(id.slice(1)) - 1)
}
