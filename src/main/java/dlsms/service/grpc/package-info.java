/**
 * Admits each gRPC call and sends its result.
 *
 * <p>Start with {@link GrpcApi}. {@link Replies} runs a use case and converts its result.
 */
package dlsms.service.grpc;
