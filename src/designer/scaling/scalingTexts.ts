// What the page and the command line say about scaling a design down.
import type { LocalizedText } from '../../text/localizedText.ts'
import { formatNumber } from '../../text/numbers.ts'
import { inBoth } from '../../text/sentences.ts'
import { RATE_MAX } from '../document/limits.ts'

/** `change` is the share by which rounding changes the capacity of a component or a bulkhead. */
export interface Rounding {
  readonly name: string
  readonly change: number
}

const number = (value: number): LocalizedText => inBoth((lang) => formatNumber(value, lang))

export function scaleAction(divisor: number): LocalizedText {
  const { en, fr } = number(divisor)
  return { en: `Scale down to 1/${en}`, fr: `Réduire à l’échelle 1/${fr}` }
}

export function describeScaling(traffic: number, divisor: number, roundings: readonly Rounding[]): LocalizedText[] {
  const [total, limit, by] = [number(traffic), number(RATE_MAX), number(divisor)]
  return [
    {
      en: `The clients send ${total.en} requests per second, and the simulation takes at most ${limit.en}. A scale model divides the traffic, workers, queues, limits, keys and cache sizes by ${by.en}.`,
      fr: `Les clients envoient ${total.fr} requêtes par seconde, et la simulation en accepte ${limit.fr} au plus. Un modèle réduit divise par ${by.fr} le trafic, les workers, les files, les limites, les clés et la taille des caches.`,
    },
    {
      en: 'Apart from rounding, it preserves utilisation and cache hit rates. Replicas and durations do not change.',
      fr: 'Aux arrondis près, il conserve les taux d’utilisation et les taux de hits des caches. Les réplicas et les durées ne changent pas.',
    },
    {
      en: 'It does not preserve latency, because requests wait longer in a smaller pool. Counts, such as a backlog, shrink with the traffic, and a breaker that counts calls opens later.',
      fr: 'Il ne conserve pas la latence, car on attend davantage dans un petit pool. Les quantités, comme la longueur d’une file, diminuent avec le trafic, et un disjoncteur qui compte les appels s’ouvre plus tard.',
    },
    ...(roundings.length > 0 ? [describeRoundings(roundings)] : []),
  ]
}

function describeRoundings(roundings: readonly Rounding[]): LocalizedText {
  const { en, fr } = inBoth((lang) =>
    roundings
      .map(({ name, change }) => {
        const percent = formatNumber(Math.round(100 * Math.abs(change)), lang)
        return `${name} (${change > 0 ? '+' : '−'}${percent}${lang === 'fr' ? '\u202f%' : '%'})`
      })
      .join(', '),
  )
  return {
    en: `Rounding changes these capacities, which can hide or cause an overload: ${en}.`,
    fr: `Les arrondis modifient ces capacités, ce qui peut masquer ou provoquer une surcharge : ${fr}.`,
  }
}

export function stillInvalid(divisor: number, why: LocalizedText): LocalizedText {
  const by = number(divisor)
  return {
    en: `The traffic is above the limit, and dividing the design by ${by.en} leaves another problem. ${why.en}`,
    fr: `Le trafic dépasse la limite, et un autre problème subsiste une fois l’architecture divisée par ${by.fr}. ${why.fr}`,
  }
}

export function scaledDown(divisor: number): LocalizedText {
  const { en, fr } = number(divisor)
  return {
    en: `The design was scaled down to 1/${en}.`,
    fr: `L’architecture a été réduite à l’échelle 1/${fr}.`,
  }
}
