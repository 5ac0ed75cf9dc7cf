// What a proposer's statechart says of its latest ballot.
import type { ChartValues } from '../../../pattern-api/role.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { type History, historyFold } from '../claims/history.ts'
import type { PaxosSettings } from '../parameters.ts'
import { majorityOf } from '../protocol/messages.ts'

export const ballotValues: ChartValues<History, PaxosSettings> = {
  fold: historyFold,
  describe({ requests }, proposer, { acceptors }): LocalizedText[] {
    const ballot = requests[proposer]?.ballot
    if (!ballot) return []
    const { number, promises, votes, value } = ballot
    const majority = majorityOf(acceptors)
    const phrases = [
      { en: `ballot ${number}`, fr: `scrutin ${number}` },
      {
        en: `promises: ${promises.length} of ${majority} needed`,
        fr: `promesses\u202f: ${promises.length} sur ${majority} requises`,
      },
    ]
    const accepted = {
      en: `acceptances received: ${votes.length} of ${majority} needed`,
      fr: `acceptations reçues\u202f: ${votes.length} sur ${majority} requises`,
    }
    return value === null ? phrases : [...phrases, accepted]
  },
}
