package dlsms.browser;

/** The operations on a tab that depend on the browser's protocol. Its documents have {@link Page#HELPERS} installed. */
interface Tab {

    /**
     * Evaluates an expression, awaiting it if it is a promise.
     *
     * @throws DevTools.Refused if a navigation interrupts it
     */
    Object evaluate(String expression);

    /** Clicks at a point of the window. */
    void click(Object x, Object y);

    /** Enters text into the focused field. */
    void insert(String text);
}
