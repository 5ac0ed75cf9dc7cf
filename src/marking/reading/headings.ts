// Classifies the column headings of Moodle, Google Forms, Microsoft Forms and hand-made tables by their words.

/** Returns the text as lower-case words without accents or punctuation. */
export function normalize(text: string): string {
  const letters = text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()
  return letters.replace(/[^\p{L}\p{N}]+/gu, ' ').trim()
}

/**
 * Returns the normalized heading without URLs, whose words say nothing about the column. Returns '' for an email
 * address, which is data and not a heading.
 */
export function wordsOf(heading: string): string {
  return heading.includes('@') ? '' : normalize(heading.replace(/(?:https?:\/\/|#\/)\S*/gi, ' '))
}

// A word list holds regular expressions separated by white space, so `.` stands for the space inside a phrase.
const anyOf = (words: string) => `(?:${words.trim().split(/\s+/).join('|')})`
const matchExactly = (words: string) => new RegExp(`^${anyOf(words)}$`)
const matchContaining = (words: string) => new RegExp(`\\b${anyOf(words)}\\b`)

// Words for "name" in several languages. The optional digit is for Microsoft Forms, which appends one to a question
// that has the same title as one of its own columns: "Name2".
const NAME_WORDS = `
  (?:first|last|full|sur|fore|vor|nach|familien)?names?\\d? (?:pre)?noms?\\d? nombres?\\d? apellidos?
  (?:cog|sobre)?nome\\d? (?:voor|achter)?naam\\d?`
const PERSON_WORDS = 'students? etudiante?s? eleves? participante?s? learners? apprenante?s? estudiantes? alumnos?'
const NAME = matchContaining(NAME_WORDS)
const NAME_OR_PERSON = matchExactly(`${NAME_WORDS} ${PERSON_WORDS}`)
/** Words that do not change the meaning of a name heading. Any other word does: "Group name", "Nom du défi". */
const FILLER = matchExactly(`
  first last full given family your what is and of s please enter
  votre vos ton quel est et de l e famille complet vollstandiger ihr dein und y completo volledige`)
/** Words for things that have a name but are not the student, as in "File name". */
const NOT_STUDENT = matchContaining(`
  file fichier challenge defi pattern course cours teacher enseignante? tutor grader marker node server serveur nombre.de`)
const IDENTITY = matchContaining('who.are.you qui.(?:etes.vous|es.tu) identite pseudo nickname author auteur')

export function isStudentHeading(words: string): boolean {
  const significant = words.split(' ').filter((word) => !FILLER.test(word))
  return significant.length > 0 && significant.every((word) => NAME_OR_PERSON.test(word))
}

/**
 * Whether the heading mentions a name that may be the student's. This is a looser test than `isStudentHeading`, and accepts "Name
 * (as on your student card)" and "Team name".
 */
export function containsWordForName(words: string): boolean {
  return (NAME.test(words) || IDENTITY.test(words)) && !NOT_STUDENT.test(words)
}

export function isEmail(words: string): boolean {
  return /\b(e?mail|courriel|messagerie|correo)\b/.test(words) && words.split(' ').length <= 4
}

const IDENTIFIER = matchExactly(`
  id identifier identifiant login username nom.d.utilisateur (?:student|id).(?:id|number|no) student.id.number
  n(?:o|umero)?.(?:d.)?(?:etudiante?|identification) (?:numero.de.)?matricule matrikelnummer`)

export function isIdentifier(words: string): boolean {
  return IDENTIFIER.test(words)
}

/** The second column of Microsoft Forms. */
export function isStartTime(words: string): boolean {
  return /^(?:start time|heure de debut)$/.test(words)
}

const CATEGORY = matchExactly('status statut etat state groups? groupes? class classe section scale bareme')

/** Whether the column sorts students into categories, whose values ("No submission", "Group A") can look like names. */
export function isCategory(words: string): boolean {
  return CATEGORY.test(words)
}

const STATUS = matchExactly('status statut etat state estado stato')

export function isStatus(words: string): boolean {
  return STATUS.test(words)
}

export function mentionsHash(words: string): boolean {
  return /\b(hash|empreinte)\b/.test(words)
}

const RESPONSE_WORDS = 'response reponse antwort respuesta risposta resposta antwoord'
const QUESTION_WORDS = 'question frage pregunta domanda questao pergunta vraag'
const QUIZ_RESPONSE = new RegExp(`^${anyOf(RESPONSE_WORDS)} \\d+$`)
const QUIZ_QUESTION = new RegExp(`^${anyOf(QUESTION_WORDS)} \\d+$`)
const RIGHT_ANSWER = new RegExp(
  `^${anyOf(`
    (?:right|correct).answer reponse.correcte bonne.reponse richtige.antwort respuesta.correcta
    risposta.(?:corretta|esatta) resposta.(?:certa|correta) juiste.antwoord`)}\\b`,
)
const ONLINE_TEXT = matchContaining(
  'online.te[xk]s?t texte.en.ligne texteingabe texto.(?:en.linea|online) testo.online',
)

/** Whether the heading is that of the answers in a Moodle assignment's grading worksheet. */
export function isOnlineText(words: string): boolean {
  return ONLINE_TEXT.test(words)
}

export function isQuizResponse(words: string): boolean {
  return QUIZ_RESPONSE.test(words)
}

const FEEDBACK = matchContaining('(?:quiz)?feedback retroaction retroalimentacion ruckmeldung')
const FEEDBACK_FILLER = matchExactly(`
  comments? commentaires? comentarios? kommentare? quiz questionnaire overall general global par de du sur le als zum \\d+`)
const QUIZ_COMMENT = /^(?:commentaires?|comentarios?) .*\b(?:quiz|questionnaire|cuestionario)$/

/**
 * Whether the heading marks a column that the teacher wrote: a quiz question, a right answer or feedback. `allHeadings`
 * holds the normalized words of every heading.
 */
export function isTeacherHeading(words: string, allHeadings: readonly string[]): boolean {
  // A Moodle quiz repeats each question beside its response. In a form, "Question 1" holds the answer itself.
  if (QUIZ_QUESTION.test(words))
    return allHeadings.some((other) => QUIZ_RESPONSE.test(other) && other.split(' ')[1] === words.split(' ')[1])
  if (RIGHT_ANSWER.test(words) || QUIZ_COMMENT.test(words)) return true
  return FEEDBACK.test(words) && words.split(' ').every((word) => FEEDBACK.test(word) || FEEDBACK_FILLER.test(word))
}

const TEACHER = matchContaining(`
  teachers? instructor grader tutor enseignante? prof(?:esseur)? correcteur corrige correction musterlosung
  (?:model|expected|reference|sample).(?:answer|solution|link) attendue?`)

/**
 * Whether the heading hints that the teacher wrote the column. This is a looser test than `isTeacherHeading`. Long
 * headings are questions, which may mention the teacher in passing.
 */
export function suggestsTeacher(words: string): boolean {
  return /^feedback\b|\bfeedback$/.test(words) || (words.split(' ').length <= 4 && TEACHER.test(words))
}

const ANSWER = matchContaining(`
  ${RESPONSE_WORDS} ${QUESTION_WORDS} links?\\d? liens?\\d? url enlace answers? challenge defi exercise exercice
  online.text texte.en.ligne texteingabe (?:your|votre|ta).(?:solution|run|execution) solution.\\d+`)

/**
 * Whether the heading indicates a column in which students put their links. A heading that contains a link also
 * qualifies, because a form may use the challenge's link as its question.
 */
export function isAnswerHeading(heading: string): boolean {
  return heading.includes('#/') || ANSWER.test(wordsOf(heading))
}

/** Whether this is a comments column, which either the teacher or the student could have written. */
export function isRemark(words: string): boolean {
  if (/^(?:comment|kommentar|comentario|remar[kq])\w*(?: \w+)?$/.test(words)) return true
  // A longer heading may ask for an answer with comments, or start with the French « comment ».
  const mentionsComments = /\b(?:comments|commentaires?|remarks|remarques?)\b/.test(words)
  return mentionsComments && !ANSWER.test(words.replace(/\bquestions?\b(?! \d)/g, ''))
}

const EXPLANATION = matchContaining(`
  expla(?:in|nations?) expli(?:que[rz]?|cations?) why pourquoi justif\\w+ reasoning raisonnement describe decrivez`)

export function asksForExplanation(words: string): boolean {
  return EXPLANATION.test(words)
}
