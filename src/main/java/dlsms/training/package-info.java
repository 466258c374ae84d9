/**
 * The training run of the build, from which the JVM learns to start nodes and commands faster.
 *
 * <p>Start with {@link TrainingCommand}.
 */
package dlsms.training;
