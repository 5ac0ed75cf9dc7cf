// Going first can make a checkout slower or faster, so two checkouts swap places from round to round.

export function inTurn<T>(checkouts: readonly T[], round: number): readonly T[] {
  return round % 2 === 0 ? checkouts : checkouts.toReversed()
}

/** Returns each checkout's samples. It adds a round if that is needed for each to go first equally often. */
export async function measureInTurn<Checkout, Sample>(
  checkouts: readonly Checkout[],
  rounds: number,
  measure: (checkout: Checkout) => Promise<Sample>,
): Promise<Sample[][]> {
  const sides = checkouts.map((checkout) => ({ checkout, samples: [] as Sample[] }))
  for (let round = 0; round < rounds || round % sides.length > 0; round++)
    for (const { checkout, samples } of inTurn(sides, round)) samples.push(await measure(checkout))
  return sides.map(({ samples }) => samples)
}
