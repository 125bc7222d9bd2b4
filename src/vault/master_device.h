/* Master keys that an SDF device wraps, behind master.h. The key file names the device's key, so it
 * can be read whatever the settings say. Errors as in host/sdf_session.h. */
#pragma once
#include "vault/master.h"

enum gz_err master_device_write(const struct master_source *s, const char *path,
                                const uint8_t master[MASTER_SIZE], struct buf *why);
enum gz_err master_device_read(struct bytes text, const char *path, uint8_t out[MASTER_SIZE],
                               struct buf *why);
/* Tests that the configured device, if any, can wrap a key now, and could unwrap the stored one. */
enum gz_err master_device_probe(const struct master_source *s, struct buf *why);
/* Tests wrapping only. GZ_CONFLICT: the file is wrapped and no device is set, or the reverse. */
enum gz_err master_device_check(const struct master_source *s, struct buf *why);
