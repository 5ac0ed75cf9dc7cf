// Where the parts of a conclusion are shown. The side panel, the strip and the top bar leave out what it has.
import { create } from 'zustand'

/** True while the conclusion shows the situation's question. */
export const useIsQuestionInBand = create<boolean>()(() => false)

/** True while the conclusion offers “Your turn”. */
export const useIsTurnOffered = create<boolean>()(() => false)

/** Where a narrow screen has room for the conclusion's buttons: its tool band, or an embed's header. */
export const useButtonSlot = create<{ readonly slot: HTMLElement | null }>()(() => ({ slot: null }))

/** The `ref` of that place. */
export const offerButtonSlot = (slot: HTMLElement | null): void => useButtonSlot.setState({ slot })
