/** A read-only type while its value is being built, where assigning is much cheaper than spreading. */
export type Writable<Value> = { -readonly [Name in keyof Value]: Value[Name] }
