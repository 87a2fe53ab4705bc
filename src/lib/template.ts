// Sentences with {placeholders}, whose names the compiler knows.

export type Placeholders<Template extends string> =
  Template extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholders<Rest> : never

/** One pass, so that a value which looks like a placeholder stays as it is. */
export function fillTemplate(
  template: string,
  values: { readonly [name: string]: string },
): string {
  return template.replace(/\{(\w+)\}/g, (_, name: string) => `${values[name]}`)
}
