// Replaces `long`, which protobufjs does not need for parsing. It compiles WebAssembly on load, which the site's policy forbids.
