/* What commands and services do about keys in an SDF device (docs/ops/device.md). */
#pragma once
#include "core/key.h"
#include "host/config.h"

struct wanted_key {
    const char      *device; /* The device file, or NULL for a new key in a PEM file. */
    enum suite       suite;
    enum key_purpose purpose;
    struct bytes     name;
};
/* As signer_create, but adopts the device's key if there is a device. GZ_IO if that fails, with the
 * cause on standard error. */
enum gz_err device_keys_create(struct wanted_key w, const char *path, struct key *out);

/* Before a bank or platform opens its vaults: waits until the device of `master_device` works, or
 * the process is told to end. Prints the cause of an error. */
enum gz_err device_keys_await(const char *process, const struct config *c);
/* Tests that device, if any, and raises or clears its alarm. Returns false if it fails. */
bool        device_keys_probe(const struct config *c);
