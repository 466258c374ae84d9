/**
 * Decides how the library is set up: its seats, places, texts and pictures, and the cluster's level and time.
 *
 * <p>Start with {@link CatalogueRules}.
 */
package dlsms.core.rules.settings;
