/**
 * Returns everything that the student page's first view needs in one call.
 *
 * <p>Start with {@link Overviews}.
 */
package dlsms.feature.overview;
