// What a statechart draws dotted while it shows coverage. A context, since every box, route and label asks for it.
import { createContext } from 'react'
import type { Missed } from '../../sim/picture/missed.ts'

export const MissedContext = createContext<Missed | undefined>(undefined)
