#include "host/sdf_key.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/refusal.h"
#include "base/text.h"
#include "core/json.h"
#include "host/config.h"
#include "host/file.h"

enum { NO_INDEX = -1, INDEX_MAX = 1000000, TIMEOUT_MIN_MS = 1000, TIMEOUT_MAX_MS = 120000 };

#define DEFAULT_TIMEOUT     "5000ms"
#define DEFAULT_LOGIN_TRIES "3"

#define ROW(row, kind, least, most, otherwise, words)                                              \
    {.name = (row),                                                                                \
     .type = (kind),                                                                               \
     .min = (least),                                                                               \
     .max = (most),                                                                                \
     .preset = (otherwise),                                                                        \
     .sentence = (words),                                                                          \
     .choices = "standard|compact"}
#define DEVICE_ROWS                                                                                \
    ROW("library", CONFIG_STRING, 1, SDF_PATH_SIZE - 1, NULL, "厂商的 SDF 共享库"),                \
        ROW("password_file", CONFIG_STRING, 0, SDF_PATH_SIZE - 1, "", "口令文件"),                 \
        ROW("timeout", CONFIG_DURATION, TIMEOUT_MIN_MS, TIMEOUT_MAX_MS, DEFAULT_TIMEOUT,           \
            "调用时限"),                                                                           \
        ROW("login_tries", CONFIG_INTEGER, 1, SDF_LOGIN_TRIES_MAX, DEFAULT_LOGIN_TRIES,            \
            "登录次数"),                                                                           \
        ROW("sessions", CONFIG_INTEGER, 1, SDF_SESSIONS_MAX, "8", "并行会话数"),                   \
        ROW("layout", CONFIG_CHOICE, 0, 0, "standard", "数据结构")
#define PURPOSE_ROWS(purpose)                                                                      \
    ROW(purpose, CONFIG_INTEGER, 0, INDEX_MAX, "0", "密钥索引"),                                   \
        ROW(purpose "_password_file", CONFIG_STRING, 0, SDF_PATH_SIZE - 1, "", "口令文件")

static const struct config_row device_rows[] = {
    DEVICE_ROWS,
    PURPOSE_ROWS("log"),
    PURPOSE_ROWS("witness"),
    PURPOSE_ROWS("submission"),
    PURPOSE_ROWS("receipt"),
    PURPOSE_ROWS("http"),
    PURPOSE_ROWS("master"),
    PURPOSE_ROWS("identity_master"),
};

/* Whether the path has a character that YAML would not read back from a key file. */
static bool has_control_character(struct bytes path)
{
    for (size_t at = 0; at < path.n;) {
        const uint32_t r = text_next_rune(path, &at);
        if (r < ' ' || (r >= 0x7f && r < 0xa0) || (r | 1) == 0x2029 || (r | 1) == 0xffff)
            return true;
    }
    return false;
}

/* Paths must be absolute, because key files are copied to other folders and machines. */
static enum gz_err read_device_rows(const struct config *c, const char *password_row,
                                    struct sdf_key *out, struct buf *why)
{
    (void)snprintf(out->library, SDF_PATH_SIZE, "%s", config_text(c, "library"));
    (void)snprintf(out->password_file, SDF_PATH_SIZE, "%s", config_text(c, password_row));
    out->sessions = (unsigned)config_integer(c, "sessions");
    out->login_tries = (unsigned)config_integer(c, "login_tries");
    out->timeout_ms = config_integer(c, "timeout");
    out->is_compact = strcmp(config_text(c, "layout"), "compact") == 0;
    if (has_control_character(bytes_str(out->library)) ||
        has_control_character(bytes_str(out->password_file)))
        return refusef(why, GZ_MALFORMED, "密码设备的 library 或 %s 含有控制字符：请删除\n",
                       password_row);
    const bool has_password = out->password_file[0] != 0;
    if (out->library[0] == '/' && (!has_password || out->password_file[0] == '/')) return GZ_OK;
    return refusef(why, GZ_MALFORMED, "密码设备的 library 或 %s 是相对路径：请填写完整路径\n",
                   password_row);
}

static int64_t index_of_purpose(const struct config *c, const struct config_row *r)
{
    const bool is_given = r != NULL && r->max == INDEX_MAX && config_line(c, r->name) != 0;
    return is_given ? config_integer(c, r->name) : NO_INDEX;
}

enum gz_err sdf_key_find(const char *device_file, const char *purpose, struct sdf_key *out,
                         struct buf *why)
{
    DEFER(config_free) struct config *c = NULL;
    char                              own_password[64];
    TRY(config_read(device_file, device_rows, COUNT_OF(device_rows), &c, why));
    const struct config_row *own = config_row_named(c, purpose);
    const int64_t            index = index_of_purpose(c, own);
    if (own == NULL) return refusef(why, GZ_MALFORMED, "%s 密钥不能放在密码设备中\n", purpose);
    if (index == NO_INDEX)
        return refusef(why, GZ_MISSING, "%s 中没有 %s：请填写该密钥在密码设备中的索引\n",
                       device_file, purpose);
    for (const struct config_row *r = device_rows; r < device_rows + COUNT_OF(device_rows); r++)
        if (r != own && index_of_purpose(c, r) == index)
            return refusef(why, GZ_MALFORMED, "%s 中 %s 与 %s 的索引相同：请各用一把密钥\n",
                           device_file, purpose, r->name);
    (void)snprintf(own_password, sizeof own_password, "%s_password_file", purpose);
    *out = (struct sdf_key){.index = (unsigned)index};
    return read_device_rows(c, config_text(c, own_password)[0] ? own_password : "password_file",
                            out, why);
}

bool sdf_key_is_text(struct bytes text)
{
    return bytes_starts(text, BYTES_LIT(SDF_KEY_TYPE));
}

bool sdf_key_is_file(const char *path)
{
    uint8_t               head[sizeof SDF_KEY_TYPE];
    DEFER(file_close) int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    const bool            is_key =
        fd >= 0 && read(fd, head, sizeof head) == sizeof head && sdf_key_is_text(BYTES_OF(head));
    explicit_bzero(head, sizeof head); /* It may be the beginning of a plain master key. */
    return is_key;
}

enum gz_err sdf_key_decode(struct bytes text, const char *path, struct sdf_key *out,
                           struct sdf_value value, struct buf *why)
{
    const struct config_row rows[] = {
        DEVICE_ROWS,
        ROW("type", CONFIG_STRING, 1, SDF_PATH_SIZE, NULL, "文件类型"),
        ROW("index", CONFIG_INTEGER, 0, INDEX_MAX, NULL, "密钥索引"),
        ROW(value.name, CONFIG_STRING, 1, SDF_KEY_FILE_MAX, NULL, "由系统写入"),
    };
    DEFER(config_free) struct config *c = NULL;
    TRY(config_decode(text, path, ".", rows, COUNT_OF(rows), &c, why));
    if (text_from_hex(bytes_str(config_text(c, value.name)), value.p, value.n) != GZ_OK)
        return refusef(why, GZ_MALFORMED, "%s 的 %s 已损坏：请放回原文件\n", path, value.name);
    *out = (struct sdf_key){.index = (unsigned)config_integer(c, "index")};
    TRY(path_join("", path, out->file, sizeof out->file));
    return read_device_rows(c, "password_file", out, why);
}

enum gz_err sdf_key_write(const struct sdf_key *k, struct sdf_value value, const char *path)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       hex[SDF_KEY_FILE_MAX];
    assert(2 * value.n < sizeof hex);
    text_to_hex((struct bytes){value.p, value.n}, hex);
    TRY(buf_add_str(&text, SDF_KEY_TYPE "\nlibrary: "));
    TRY(json_add_string(bytes_str(k->library), &text));
    TRY(buf_add_str(&text, "\npassword_file: "));
    TRY(json_add_string(bytes_str(k->password_file), &text));
    TRY(buf_addf(&text, "\ntimeout: %lldms\nlogin_tries: %u", (long long)k->timeout_ms,
                 k->login_tries));
    TRY(buf_addf(&text, "\nsessions: %u\nlayout: %s\nindex: %u\n%s: \"%s\"\n", k->sessions,
                 k->is_compact ? "compact" : "standard", k->index, value.name, hex));
    return file_create(path, buf_bytes(&text), 0600);
}
