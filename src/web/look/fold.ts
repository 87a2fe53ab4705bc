/** In which texts are compared: lower case, and `é` as one sign, though macOS writes it as two. */
export const fold = (text: string): string => text.toLowerCase().normalize('NFC')
