// Finds the errors that a query names. Errors share their words, as OFFSET_NOT_AVAILABLE and COORDINATOR_NOT_AVAILABLE
// do, so a name is only ever compared as a whole.

/** An error of Kafka's protocol. */
export interface KafkaError {
  name: string;
  exception: string;
  /** What older versions call it. */
  formerNames: string[];
  /** The default message. An error with a page has it among that page's lines instead. */
  message?: string;
}

export interface NamedErrors {
  errors: KafkaError[];
  /** Other names that look like an error's, such as a client's own exceptions. */
  others: string[];
  /** The query without the names of `errors`. */
  rest: string;
}

/** The way in which Kafka writes an error or an exception. */
export const ERROR_NAME = /\b(?:_?[A-Z]+(?:_[A-Z]+)+|[A-Z]\w+Exception)\b/;
/** Words joined by underscores or in camel case, or an exception in any case. */
const IDENTIFIER = /\b(?:_?[A-Za-z]+(?:_[A-Za-z]+)+|[A-Za-z]+(?:[Ee]xception|EXCEPTION)|(?:[A-Z][a-z]+){2,})\b/g;
/** A shorter message, such as "The group is not empty", is also an everyday sentence. */
const MIN_MESSAGE_WORDS = 6;
/** The same goes for a shorter name that is written as words, such as "invalid request". */
const MIN_NAME_WORDS = 3;

/** Other clients write an error as `InvalidReplicationFactor`, `ErrNotEnoughReplicas` or `RequestTimedOutError`. */
const keyOf = (name: string) =>
  name
    .replace(/^Err(?=[A-Z])/, '')
    .toLowerCase()
    .replace(/_|(error|exception)$/g, '');

const wordsOf = (text: string) => text.toLowerCase().match(/[a-z]+/g) ?? [];

/** Whether a name is half typed, or has one wrong, missing or extra letter. */
function isMeant(typed: string, name: string): boolean {
  if (name.startsWith(typed)) return true;
  const shared = (a: string[], b: string[]) => [...a, ''].findIndex((letter, index) => letter !== b[index]);
  const ends = shared([...typed], [...name]) + shared([...typed].reverse(), [...name].reverse());
  return ends >= Math.max(typed.length, name.length) - 1;
}

/** Returns the function that reads a query. */
export function errorReader(all: KafkaError[]): (query: string) => NamedErrors {
  // Later entries win, because one error's former name can be another's present one.
  const byKey = new Map([
    ...all.flatMap((error) => error.formerNames.map((name) => [keyOf(name), error] as const)),
    ...all.map((error) => [keyOf(error.exception), error] as const),
    ...all.map((error) => [keyOf(error.name), error] as const),
  ]);
  const messages = all.flatMap((error) => {
    const words = wordsOf(error.message ?? '');
    return words.length < MIN_MESSAGE_WORDS ? [] : { error, text: ` ${words.join(' ')} ` };
  });
  // The longest first, because one name can be part of another.
  const spelledOut = all
    .flatMap((error) => {
      const spellings = [error.name, error.exception.replace(/Exception$/, '').replace(/[A-Z]/g, ' $&')].map(wordsOf);
      return spellings.flatMap((words) =>
        words.length < MIN_NAME_WORDS ? [] : { error, text: ` ${words.join(' ')} ` },
      );
    })
    .sort((a, b) => b.text.length - a.text.length);
  return (query) => {
    const errors = new Set<KafkaError>();
    const others = new Set<string>();
    const rest = query.replace(IDENTIFIER, (typed) => {
      const exact = byKey.get(keyOf(typed));
      if (exact === undefined && !ERROR_NAME.test(typed)) return typed;
      const meant = exact ? [exact] : all.filter(({ name }) => isMeant(typed, name));
      for (const error of meant) errors.add(error);
      if (meant.length > 0) return ' ';
      others.add(typed);
      return typed;
    });
    const words = ` ${wordsOf(query).join(' ')} `;
    if (errors.size === 0) for (const { error, text } of messages) if (words.includes(text)) errors.add(error);
    const spelled = errors.size === 0 ? spelledOut.find(({ text }) => words.includes(text))?.error : undefined;
    // The ranking finds an error with a page by its words.
    if (spelled?.message !== undefined) errors.add(spelled);
    return { errors: [...errors], others: [...others], rest };
  };
}
