// Short runs that take the transitions no situation takes, and the reasons why the rest are unreachable.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'
import { ONE_PER_SECOND } from './situations.ts'

const PACKET_LOST = 'connected: on packetLost -> connecting'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { caller: ['any state: on error'] },
      variant: 'inTurn',
      interventions: ['fail 100% at email from 0s'],
      untilMs: 1000,
    },
    {
      reaches: { publisher: ['connected: on ping [isBrokerSilent] -> connecting', 'connecting: on invoke'] },
      parameters: ONE_PER_SECOND,
      interventions: ['cut publisher--broker from 500ms'],
      untilMs: 5000,
    },
    {
      reaches: { publisher: [PACKET_LOST], subscriber: [PACKET_LOST] },
      parameters: ONE_PER_SECOND,
      interventions: ['drop 100% on broker->* from 1s to 1.1s'],
      untilMs: 2000,
    },
    // Subscriber 2 has a persistent session, and Subscriber 3 a clean one.
    {
      reaches: { brokerInstance: ['awaitingPubrec: on CONNECT', 'awaitingPubrec: on discard -> dropped'] },
      parameters: { ...ONE_PER_SECOND, qos: '2' },
      interventions: ['drop 100% on broker->sub2 from 1s to 1.1s', 'drop 100% on broker->sub3 from 1s to 1.1s'],
      untilMs: 3000,
    },
    {
      reaches: { brokerInstance: ['awaitingPubcomp: on discard -> dropped'] },
      parameters: { ...ONE_PER_SECOND, qos: '2' },
      interventions: ['drop 100% on sub3->broker from 1.04s to 1.06s'],
      untilMs: 3000,
    },
  ],
  unreached: [
    {
      transitions: {
        publisher: [
          'connected: on SUBACK',
          'connected: on PUBLISH',
          'connected: on PUBLISH [handlerFails] -> connecting',
          'connected: on handled',
          'connected: on PUBREL',
        ],
      },
      why: {
        en: 'Publishers and subscribers run the same MQTT client, but a publisher never receives messages.',
        fr: 'Éditeurs et abonnés utilisent le même client MQTT, mais un éditeur ne reçoit jamais de messages.',
      },
    },
    {
      transitions: {
        subscriber: [
          'connected: on PUBACK',
          'connected: on PUBREC',
          'connected: on PUBCOMP',
          'connected: on invoke',
          'connecting: on invoke',
        ],
      },
      why: {
        en: 'Publishers and subscribers run the same MQTT client, but a subscriber never publishes.',
        fr: 'Éditeurs et abonnés utilisent le même client MQTT, mais un abonné ne publie jamais.',
      },
    },
  ],
}
