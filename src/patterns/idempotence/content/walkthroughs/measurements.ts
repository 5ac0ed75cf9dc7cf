// Measurements that the story quotes and checks. The correct balance is €150.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { clientFields } from '../../../../pattern-parts/roles/client.ts'
import { serviceFields } from '../../protocol/service.ts'

export const balance = ({ nodes }: RunInstant) => Number(serviceFields.of(nodes.service).balance)
export const isDepositedOnce = (now: RunInstant) => balance(now) === 150
export const isDepositedTwice = (now: RunInstant) => balance(now) === 200
export const hasNewAddress = ({ nodes }: RunInstant) => serviceFields.of(nodes.service).email === 'b@x.fr'
export const hasSucceeded = ({ nodes }: RunInstant) => clientFields.of(nodes.client).done === 1
