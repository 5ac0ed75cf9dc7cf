import { usePlayback } from '../../../session/playback/playback.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { type Command, type CommandContext, untranslated } from '../../ui/commands/command.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'

type CommandFields = Omit<Command, 'id' | 'group'>

export function playbackCommands({ open, frame }: CommandContext): readonly Command[] {
  if (!open) return []
  return Object.entries({
    ...stepCommands(frame.playing),
    ...seekCommands(open.run.until),
    ...speedCommands(frame.speed),
  }).map(([id, fields]) => ({ id: `playback.${id}`, group: 'action', ...fields }))
}

function stepCommands(playing: boolean): Readonly<Record<string, CommandFields>> {
  const { play, pause, stepEvent, stepSecond } = usePlayback.getState()
  return {
    toggle: {
      title: toLocalizedText(({ playback }) => (playing ? playback.pause : playback.play)),
      keywords: 'play pause start stop run resume halt lecture lire lancer démarrer arrêter reprendre jouer',
      shortcut: toLocalizedText(({ help }) => help.keys.space),
      icon: playing ? 'pause' : 'play',
      suggested: true,
      run: playing ? pause : play,
    },
    forward: {
      title: toLocalizedText(({ playback }) => playback.stepForward),
      keywords: 'next suivant pas',
      shortcut: untranslated('→'),
      icon: 'stepForward',
      run: () => stepEvent(1),
    },
    back: {
      title: toLocalizedText(({ playback }) => playback.stepBack),
      keywords: 'previous backward précédent arrière pas',
      shortcut: untranslated('←'),
      icon: 'stepBack',
      run: () => stepEvent(-1),
    },
    secondForward: {
      title: toLocalizedText(({ palette }) => palette.secondForward),
      keywords: 'step next suivant pas',
      shortcut: toLocalizedText(({ help }) => `${help.keys.shift} →`),
      icon: 'stepForward',
      run: () => stepSecond(1),
    },
    secondBack: {
      title: toLocalizedText(({ palette }) => palette.secondBack),
      keywords: 'step previous backward précédent arrière pas',
      shortcut: toLocalizedText(({ help }) => `${help.keys.shift} ←`),
      icon: 'stepBack',
      run: () => stepSecond(-1),
    },
  }
}

function seekCommands(untilUs: number): Readonly<Record<string, CommandFields>> {
  const { seek, seekToStart, seekToEnd } = usePlayback.getState()
  return {
    toStart: {
      title: toLocalizedText(({ playback }) => playback.toStart),
      keywords: 'go beginning rewind zero home aller commencement rembobiner zéro',
      shortcut: toLocalizedText(({ help }) => help.keys.home),
      icon: 'toStart',
      run: seekToStart,
    },
    toEnd: {
      title: toLocalizedText(({ playback }) => playback.toEnd),
      keywords: 'go finish last aller terme dernier',
      shortcut: toLocalizedText(({ help }) => help.keys.end),
      icon: 'toEnd',
      run: seekToEnd,
    },
    goTo: {
      title: toLocalizedText(({ palette }) => palette.goTo),
      keywords: 'seek jump time instant moment second playhead temps seconde sauter avancer',
      detail: toLocalizedText(({ palette, format }) => palette.typeValue(format.number(0), format.seconds(untilUs))),
      icon: 'clock',
      suggested: true,
      completion: toLocalizedText(({ palette }) => `${palette.goTo} `),
      numberInput: {
        min: 0,
        max: untilUs / US_PER_S,
        step: 0.001,
        unit: 's',
        matchesBareNumber: true,
        set: (seconds) => seek(Math.round(seconds * US_PER_S)),
      },
    },
  }
}

function speedCommands(speed: number): Readonly<Record<string, CommandFields>> {
  const { setSpeed, faster, slower } = usePlayback.getState()
  const keywords = 'speed vitesse rythme'
  return {
    faster: {
      title: toLocalizedText(({ palette }) => palette.faster),
      keywords: `${keywords} fast quick accelerate vite rapide accélérer`,
      shortcut: untranslated(']'),
      icon: 'toEnd',
      run: faster,
    },
    slower: {
      title: toLocalizedText(({ palette }) => palette.slower),
      keywords: `${keywords} slow motion lent lentement ralenti ralentir`,
      shortcut: untranslated('['),
      icon: 'slow',
      run: slower,
    },
    auto: {
      title: toLocalizedText(({ playback }) => playback.autoSpeed),
      keywords: `${keywords} auto automatic automatique follow suivre`,
      shortcut: untranslated('T'),
      icon: 'clock',
      run: () => setSpeed('auto'),
    },
    speed: {
      title: toLocalizedText(({ playback }) => playback.speed),
      keywords: `${keywords} playback lecture fast slow vite lent`,
      detail: toLocalizedText(({ palette, format }) => palette.typeValue(format.speed(0.01), format.speed(100))),
      badge: toLocalizedText(({ format }) => format.speed(speed)),
      icon: 'clock',
      completion: toLocalizedText(({ playback }) => `${playback.speed} `),
      numberInput: { min: 0.01, max: 100, step: 0.01, unit: '×', matchesBareNumber: true, set: setSpeed },
    },
  }
}
