package dlsms.integration.projection;

import java.sql.SQLException;
import java.util.Optional;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * An error from PostgreSQL or its driver, with a message that contains no row data.
 *
 * @param sqlState the SQLSTATE
 * @param detail the server's detail message, which may contain row data; used only for alarms
 */
record SqlError(String sqlState, String message, Optional<String> detail) {

    private static final String EXCLUSION_VIOLATION = "23P01";

    /** Returns the SQL error among the exception's causes, or empty if there is none. */
    static Optional<SqlError> of(Throwable error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            if (each instanceof SQLException sql) {
                return Optional.of(of(sql));
            }
        }
        return Optional.empty();
    }

    // Extracts the server's own message, because a failed batch's message contains row values.
    private static SqlError of(SQLException error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            if (each instanceof PSQLException server && server.getServerErrorMessage() != null) {
                ServerErrorMessage serverError = server.getServerErrorMessage();
                return new SqlError(
                        Optional.ofNullable(server.getSQLState()).orElse(""),
                        String.valueOf(serverError.getMessage()),
                        Optional.ofNullable(serverError.getDetail()));
            }
        }
        return error.getNextException() != null
                ? of(error.getNextException())
                : new SqlError(
                        Optional.ofNullable(error.getSQLState()).orElse(""),
                        String.valueOf(error.getMessage()).lines().findFirst().orElse(""),
                        Optional.empty());
    }

    /** Returns whether the exclusion constraint rejected overlapping reservations for a seat. */
    boolean isOverlap() {
        return sqlState.equals(EXCLUSION_VIOLATION);
    }

    @Override
    public String toString() {
        return sqlState.isEmpty() ? message : "SQLSTATE " + sqlState + ": " + message;
    }
}
