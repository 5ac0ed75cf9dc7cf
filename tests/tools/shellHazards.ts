// Finds what a shell would misread in a command that someone pastes into it. The strictest one is interactive zsh, the
// default on macOS: it has no comments, and refuses a command whose wildcard matches no file.

/** Each is looked for after the quoted texts have been emptied. */
const HAZARDS: Readonly<Record<string, RegExp>> = {
  'a comment': /(^|\s)#/,
  'a description after the command': /\S\s{2,}\S/,
  'a wildcard or a bracket': /[*?[\]{}()^]/,
  'an expansion': /[!$`]|(^|\s)=/,
  'a placeholder that is read as a redirection': /<[^<>]*>/,
  'a quotation mark that does not quote': /[“”‘’«»]/,
  'an unclosed quotation mark': /['"]/,
}

export function findShellHazards(command: string): string[] {
  // Expansions still happen between double quotes.
  const unquoted = command.replace(/\\.|'[^']*'|"[^"]*"/g, (text) =>
    text.startsWith('"') ? `_${text.replace(/[^!$`]/g, '')}` : '_',
  )
  return Object.keys(HAZARDS).filter((hazard) => HAZARDS[hazard]?.test(unquoted))
}
