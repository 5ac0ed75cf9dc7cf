// The `list` command: prints every pattern, as text or JSON.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { registry } from '../../patterns/registry.ts'
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import { formatTable } from '../formatTable.ts'
import { type Io, UsageError } from '../io.ts'
import { parseOptions } from '../options.ts'
import { formatPrimer } from './primer.ts'

const TEXTS = {
  en: {
    variants: 'Variants',
    parameters: 'Parameters, with their default and allowed values',
    claims: 'Claims',
    safety: 'safety',
    liveness: 'liveness',
    parts: 'Included patterns, which you can also run by their id',
    challenges: 'Challenges',
    tasks: 'Tasks',
  },
  fr: {
    variants: 'Variantes',
    parameters: 'Paramètres, avec leur valeur par défaut et les valeurs possibles',
    claims: 'Propriétés',
    safety: 'sûreté',
    liveness: 'vivacité',
    parts: 'Patterns inclus, que vous pouvez aussi lancer par leur identifiant',
    challenges: 'Défis',
    tasks: 'Tâches',
  },
}

export async function list(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(args, { json: 'flag' })
  const [extra] = options.positionals
  if (extra !== undefined) throw unexpectedArgumentError(extra)
  const patterns = await Promise.all(registry.map(async ({ load }) => (await load()).default))
  if (options.flag('json')) io.out(`${JSON.stringify(patterns.map(patternToJson), null, 2)}\n`)
  else
    io.out(
      [await formatPrimer(io.language), ...patterns.map((pattern) => formatPattern(pattern, io.language))].join('\n'),
    )
  return 0
}

function unexpectedArgumentError(argument: string): UsageError {
  const quotedArgument = quote(argument)
  const command = quote('list')
  return new UsageError({
    en: `${command.en} takes no arguments. Remove ${quotedArgument.en}.`,
    fr: `La commande ${command.fr} ne prend pas d’argument. Supprimez ${quotedArgument.fr}.`,
  })
}

/** Returns a pattern's entry in `list --json`. Texts are in both languages, and durations are in ms. */
function patternToJson(pattern: Pattern) {
  const { card, variants, parameters, claims, situations, roles, operations, tasks = [] } = pattern
  const challengeToJson = ({ id, title, task, limits }: Pattern['challenges'][number]) => ({
    id,
    title,
    task,
    limits,
    link: `#/${card.id}?challenge=${id}`,
  })
  return {
    id: card.id,
    family: card.family,
    title: card.title,
    summary: card.summary,
    parts: (card.parts ?? []).map(({ id, title, summary, situation }) => ({ id, title, summary, situation })),
    untilMs: pattern.untilMs,
    variants: variants.map(({ id, title, defaults = {} }) => ({ id, title, defaults })),
    parameters: parameters.map(({ title, help, ...parameter }) => ({ ...parameter, title, help })),
    claims: claims.map(({ id, kind, sentence, assumes, tolerates, variants: claimVariants, counterexample }) => ({
      id,
      kind,
      sentence,
      assumes,
      tolerates,
      counterexample,
      ...(claimVariants ? { variants: claimVariants } : {}),
    })),
    roles: Object.fromEntries(
      Object.entries(roles).map(([id, { title, client = false, actions = {} }]) => [
        id,
        { title, client, actions: Object.keys(actions) },
      ]),
    ),
    operations,
    situations: situations.map(
      ({ id, title, variant, parameters: situationParameters, seed, untilMs, interventions }) => ({
        id,
        title,
        variant,
        parameters: situationParameters,
        seed,
        untilMs,
        interventions,
      }),
    ),
    challenges: pattern.challenges.map(challengeToJson),
    tasks: tasks.map(challengeToJson),
  }
}

function formatPattern(pattern: Pattern, language: Io['language']): string {
  const { card, variants, parameters, claims, tasks = [] } = pattern
  const texts = TEXTS[language]
  const formatRange = (parameter: Pattern['parameters'][number]) => {
    if (parameter.kind === 'switch') return `${parameter.default ? 'on' : 'off'}  (on, off)`
    if (parameter.kind === 'choice')
      return `${parameter.default}  (${parameter.choices.map(({ value }) => value).join(', ')})`
    const { min, max, unit = '' } = parameter
    return `${parameter.default}${unit && ` ${unit}`}  (${min}–${max})`
  }
  return [
    `${card.id} · ${card.title[language]}`,
    `  ${card.summary[language]}`,
    `  ${texts.variants}`,
    ...formatTable(variants.map((variant) => [variant.id, variant.title[language]])),
    `  ${texts.parameters}`,
    ...formatTable(parameters.map((parameter) => [parameter.id, formatRange(parameter), parameter.title[language]])),
    `  ${texts.claims}`,
    ...formatTable(
      claims.map((claim) => [claim.id, texts[claim.kind], claim.title[language], claim.sentence[language]]),
    ),
    ...(card.parts
      ? [`  ${texts.parts}`, ...formatTable(card.parts.map((part) => [part.id, part.title[language]]))]
      : []),
    `  ${texts.challenges}`,
    ...formatTable(pattern.challenges.map((challenge) => [challenge.id, challenge.title[language]])),
    ...(tasks.length > 0
      ? [`  ${texts.tasks}`, ...formatTable(tasks.map((task) => [task.id, task.title[language]]))]
      : []),
    '',
  ].join('\n')
}
