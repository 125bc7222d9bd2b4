/* The file that names a key in an SDF device, and the operator's device file. No library is loaded.
 * A refusal gives its reason, and an accepted key comes back unchanged from its key file. */
#include <string.h>
#include <unistd.h>

#include "fuzz.h"
#include "host/file.h"
#include "host/sdf_key.h"

static uint8_t                value_bytes[4];
static const struct sdf_value value = {"public", value_bytes, sizeof value_bytes};

static void check_round_trip(const struct sdf_key *key, const char *path)
{
    DEFER(buf_fini) struct buf text = {0}, why = {0};
    struct sdf_key             again;
    require(key->library[0] == '/' && (key->password_file[0] == '/' || key->password_file[0] == 0));
    require(key->sessions >= 1 && key->sessions <= SDF_SESSIONS_MAX);
    require(unlink(path) == 0 && sdf_key_write(key, value, path) == GZ_OK);
    require(file_read(path, SDF_KEY_FILE_MAX, &text) == GZ_OK && sdf_key_is_file(path));
    require(sdf_key_decode(buf_bytes(&text), path, &again, value, &why) == GZ_OK);
    require(strcmp(again.library, key->library) == 0 &&
            strcmp(again.password_file, key->password_file) == 0);
    require(again.index == key->index && again.sessions == key->sessions &&
            again.is_compact == key->is_compact);
    require(again.timeout_ms == key->timeout_ms && again.login_tries == key->login_tries);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf device_why = {0}, key_why = {0};
    const char                *folder = getenv("TMPDIR");
    char                       path[SDF_PATH_SIZE];
    struct sdf_key             key;
    (void)snprintf(path, sizeof path, "%s/device-XXXXXX", folder == NULL ? "/tmp" : folder);
    DEFER(file_close) int fd = mkstemp(path);
    require(fd >= 0 && write(fd, data, size) == (ssize_t)size);
    if (sdf_key_find(path, "log", &key, &device_why) == GZ_OK ||
        sdf_key_decode((struct bytes){data, size}, path, &key, value, &key_why) == GZ_OK)
        check_round_trip(&key, path);
    else require(device_why.n > 0 && key_why.n > 0);
    require(unlink(path) == 0);
    return 0;
}
