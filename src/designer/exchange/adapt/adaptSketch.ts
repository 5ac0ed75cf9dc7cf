// Rewrites what people commonly draw into what a design allows. Each rule relies on those before it.
import type { Language } from '../../../text/localizedText.ts'
import type { Sketch } from '../sketch/sketch.ts'
import {
  lookAside,
  orderTargets,
  readFromStore,
  settleCache,
  settlePooler,
  settleProxy,
  settleStore,
  skipResponses,
  withExportedOrigins,
} from './callRules.ts'
import { settleClient, skipIdleClient, splitClient, withClients } from './clientRules.ts'
import { findCdn, findThirdParty, skipSubcontractor } from './providerRules.ts'
import {
  addConsumers,
  addQueue,
  findConsumer,
  findSink,
  pullFromQueue,
  settleBroker,
  settleWorker,
  skipCallsToWorker,
  skipEchoes,
  skipRepublishing,
  splitQueue,
} from './queueRules.ts'
import { applyRule } from './rule.ts'

export function adaptSketch(sketch: Sketch, lang: Language): Sketch {
  const rules = [
    settleStore,
    findSink,
    settlePooler,
    settleClient,
    skipResponses,
    skipIdleClient,
    skipCallsToWorker,
    settleBroker,
    addQueue,
    readFromStore,
    findConsumer,
    pullFromQueue,
    skipRepublishing,
    settleWorker,
    skipEchoes,
    addConsumers,
    lookAside,
    findThirdParty,
    skipSubcontractor,
    settleProxy,
    settleCache,
    orderTargets,
    splitClient,
  ]
  const adapted = rules.reduce(applyRule, withExportedOrigins(sketch))
  return [findCdn, splitQueue].reduce(applyRule, withClients(adapted, lang))
}
