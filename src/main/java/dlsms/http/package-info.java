/**
 * Serves the pages, and the API as JSON over HTTP. The routes and the OpenAPI document are derived from the .proto
 * files.
 *
 * <p>Start with {@link HttpPort}. {@link MethodCaller} passes a request to its gRPC method.
 */
package dlsms.http;
