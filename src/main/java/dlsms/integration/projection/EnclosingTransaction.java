package dlsms.integration.projection;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Set;
import javax.sql.DataSource;

/**
 * Confines Flyway to a transaction that the caller has begun and will end. Flyway sets its search path once per
 * session, but a pooler in transaction mode, such as PgBouncer, may run each transaction in another session. Flyway
 * also leaks its connection after some errors, which is harmless if the caller closes it.
 */
final class EnclosingTransaction {

    /** A rollback is passed on, or Flyway's cleanup would fail and hide the error that caused it. */
    private static final Set<String> IGNORED_METHODS = Set.of("setAutoCommit", "commit", "close");

    private EnclosingTransaction() {}

    /** Returns a data source whose connections all run in the given connection's transaction. */
    static DataSource asDataSource(Connection connection) {
        Connection confined = createProxy(
                Connection.class,
                (_, method, arguments) ->
                        IGNORED_METHODS.contains(method.getName()) ? null : forward(connection, method, arguments));
        return createProxy(DataSource.class, (_, method, arguments) -> {
            if (method.getName().equals("getConnection")) {
                return confined;
            }
            if (method.getDeclaringClass() == Object.class) {
                return forward(connection, method, arguments);
            }
            throw new SQLFeatureNotSupportedException(method.getName());
        });
    }

    private static <T> T createProxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(EnclosingTransaction.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object forward(Connection connection, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(connection, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
