/**
 * The texts of pages and messages in each language.
 *
 * <p>Start with {@link Translations}. {@link LanguageFiles} reads and writes the files.
 */
package dlsms.integration.language;
