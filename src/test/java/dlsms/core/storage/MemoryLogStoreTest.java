package dlsms.core.storage;

import dlsms.engine.port.LogStore;

class MemoryLogStoreTest implements LogStoreContract {

    private final LogStore store = new MemoryLogStore();

    @Override
    public LogStore store() {
        return store;
    }

    @Override
    public LogStore reopened() {
        return store;
    }

    @Override
    public void applied(long index) {}
}
