/**
 * Imports and exports booking rules.
 *
 * <p>Start with {@link RuleImports}.
 */
package dlsms.feature.imports.rules;
