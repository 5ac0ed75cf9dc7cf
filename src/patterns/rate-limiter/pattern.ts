// Rate limiter: a client asks a service, and a limiter between them refuses what is beyond the limit.
import { ALL_BUT_DISK_LOSS } from '../../sim/claim.ts'
import { askingClient } from '../common/client.ts'
import { befalls } from '../common/promises.ts'
import { workingServer } from '../common/server.ts'
import { inColumns } from '../common/topologies.ts'
import { definePattern } from '../definePattern.ts'
import { captions } from './captions.ts'
import { card } from './card.ts'
import { challenges } from './challenges.ts'
import { allowed, isBucket, limiter, limitsOf } from './limiter.ts'
import { parameters } from './parameters.ts'
import { measured, withinLimit } from './passes.ts'
import { situations } from './situations.ts'
import { variants } from './variants.ts'
import { twiceAsMany } from './walkthroughs/twiceAsMany.ts'

const client = askingClient({
  ask: () => ({ to: 'limiter', message: { type: 'request' } }),
  answers: { response: 'ok', error: 'fail', rejected: 'fail' },
  patienceMs: () => 10_000,
})

const service = workingServer({ serviceTimeMs: 50, workers: 2, queue: 20 })

export default definePattern({
  card,
  roles: { client, limiter, service },
  variants,
  parameters,
  challenges,
  situations,
  walkthroughs: [twiceAsMany],
  claims: [
    {
      id: 'within-limit',
      kind: 'safety',
      title: { en: 'Never more than the limit', fr: 'Jamais plus que la limite' },
      sentence: {
        en: 'However the calls come, in no stretch of one window do more pass than the limit allows; with a bucket, at most its burst more.',
        fr: 'Quelle que soit l’arrivée des appels, il n’en passe jamais plus que la limite pendant la durée d’une fenêtre ; avec un seau, au plus la rafale en plus.',
      },
      assumes: {
        en: 'The limiter is on and untouched by faults: it forgets its count in a crash. Fixed windows and the sliding counter do not promise it.',
        fr: 'Le limiteur est actif et à l’abri des pannes : il oublie son compte s’il tombe. Les fenêtres fixes et le compteur glissant ne le promettent pas.',
      },
      tolerates: ALL_BUT_DISK_LOSS,
      counterexample: 'without-limiter',
      promised: (settings, variant, interventions) =>
        settings.limiter === true &&
        (isBucket(variant) || variant === 'slidingLog') &&
        !befalls(interventions, 'limiter'),
      monitor: (settings, variant) => withinLimit(limitsOf(settings, variant).windowUs, allowed(settings, variant)),
    },
  ],
  untilMs: 15_000,
  speed: 0.2,
  captions,
  metrics: (trace, _, settings, variant) => measured(trace, limitsOf(settings, variant).windowUs),
  topology: (settings) => ({
    ...inColumns(settings, { client: ['client'], limiter: ['limiter'], service: ['service'] }),
    arrangement: [['client', 'limiter', 'service']],
  }),
})
