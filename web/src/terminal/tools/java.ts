// Java's exceptions as Kafka's tools print them, without the stack frames.

export class JavaException extends Error {
  readonly className: string;
  override readonly cause: JavaException | undefined;
  /** The console's advice, shown after Kafka's text. */
  note = '';

  constructor(className: string, message: string, cause?: JavaException) {
    super(message);
    this.className = className;
    this.cause = cause;
  }

  get trace(): string {
    return `${this.className}: ${this.message}\n${this.cause === undefined ? '' : `Caused by: ${this.cause.trace}`}`;
  }

  get isOptionError(): boolean {
    return this.className.startsWith('joptsimple.');
  }

  withNote(note: string): this {
    this.note = note;
    return this;
  }

  wrappedIn(className: string): JavaException {
    return new JavaException(className, `${this.className}: ${this.message}`, this).withNote(this.note);
  }
}

const exception = (className: string) => (message: string) => new JavaException(className, message);

export const illegalArgument = exception('java.lang.IllegalArgumentException');
export const commandFailed = exception('org.apache.kafka.tools.AdminCommandFailedException');
export const operationFailed = exception('org.apache.kafka.tools.AdminOperationException');

/** An error of the cluster, as it comes out of the Admin client's future. */
export function executionException(name: string, message: string): JavaException {
  const cause = new JavaException(`org.apache.kafka.common.errors.${name}`, message);
  return cause.wrappedIn('java.util.concurrent.ExecutionException');
}

/** How most tools report an exception. */
export function messageAndTrace({ message, trace }: JavaException): string {
  return `${message}\n${trace}`;
}

export function isInteger(text: string): boolean {
  return /^[-+]?\d+$/.test(text) && Math.abs(Number(text)) < 2 ** 31;
}

export function numberFormat(text: string): JavaException {
  return new JavaException('java.lang.NumberFormatException', `For input string: "${text}"`);
}

export function parseInteger(text: string): number {
  if (!isInteger(text)) throw numberFormat(text);
  return Number(text);
}

/** Source: ToolsUtils.duplicates. */
export function duplicates<T>(items: readonly T[]): T[] {
  const seen = new Set<T>();
  return [...new Set(items.filter((item) => seen.size === seen.add(item).size))];
}
