// Where the parts of a conclusion are shown. The side panel, the strip and the top bar leave out what it has.
import { create } from 'zustand'

/** True while the conclusion shows the situation's question. */
export const useIsQuestionInBand = create<boolean>()(() => false)

/** True while the conclusion offers “Your turn”. */
export const useIsTurnOffered = create<boolean>()(() => false)

/** The place that the tool band of a narrow stage keeps for the conclusion's buttons. */
export const useButtonSlot = create<{ readonly slot: HTMLElement | null }>()(() => ({ slot: null }))
