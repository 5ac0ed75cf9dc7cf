import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  branches: {
    title: 'Branches',
    count: (count: number) => `${enFormat.number(count)} ${enFormat.plural(count, 'branch', 'branches')}`,
    help: 'When you edit a part of the run that you have already watched, the edit starts a new branch and the original is kept here.',
    original: 'Original run',
    seed: (seed: number) => `Seed ${enFormat.field(seed)}`,
    parameter: (title: string, value: string) => `${title}: ${value}`,
    without: (line: string) => `Removed: ${line}`,
    replayed: 'Replayed with the current version',
    forksAt: (us: number) => (us === 0 ? 'from the start' : `from ${enFormat.seconds(us)}`),
    current: 'current branch',
    violated: (claims: string) => `Violated: ${claims}`,
    keys: 'Press Enter to switch to a branch, F2 to rename it, or Delete to remove it.',
    switchTo: (branch: string) => `Switch to branch: ${branch}`,
    rename: (branch: string) => `Rename: ${branch}`,
    name: (branch: string) => `Name of “${branch}”`,
    delete: (branch: string) => `Delete: ${branch}`,
    moveMarker: 'Move the focused marker earlier or later',
    deleted: (branch: string) => `Deleted the branch “${branch}”. Use Undo to restore it.`,
  },
}

const fr: typeof en = {
  branches: {
    title: 'Branches',
    count: (count) => `${frFormat.number(count)} ${frFormat.plural(count, 'branche', 'branches')}`,
    help: 'Quand vous modifiez un passage que vous avez déjà regardé, une nouvelle branche est créée et l’original est conservé ici.',
    original: 'Exécution d’origine',
    seed: (seed) => `Graine ${frFormat.field(seed)}`,
    parameter: (title, value) => `${title} : ${value}`,
    without: (line) => `Supprimé : ${line}`,
    replayed: 'Rejouée avec la version actuelle',
    forksAt: (us) => (us === 0 ? 'dès le début' : `dès ${frFormat.seconds(us)}`),
    current: 'branche actuelle',
    violated: (claims) => `Propriété violée : ${claims}`,
    keys: 'Appuyez sur Entrée pour passer à une branche, sur F2 pour la renommer, ou sur Suppr pour la supprimer.',
    switchTo: (branch) => `Passer à la branche : ${branch}`,
    rename: (branch) => `Renommer : ${branch}`,
    name: (branch) => `Nom de « ${branch} »`,
    delete: (branch) => `Supprimer : ${branch}`,
    moveMarker: 'Avancer ou reculer le repère sélectionné',
    deleted: (branch) => `La branche « ${branch} » a été supprimée. Utilisez Annuler pour la restaurer.`,
  },
}

export const branchTexts = { en, fr }
