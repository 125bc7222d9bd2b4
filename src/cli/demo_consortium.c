#include "cli/demo_consortium.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/beijing.h"
#include "cli/bank_folder.h"
#include "core/json.h"
#include "host/file.h"
#include "host/host.h"
#include "host/stream.h"
#include "process/device_keys.h"
#include "process/process.h"
#include "vault/vault.h"

enum { FILE_MODE = 0644, BANK = 0, HIGH_COURT = 1, PORT_MAX = 65535 };

static const struct member {
    const char *folder, *name, *role;
} members[DEMO_MEMBERS] = {
    [BANK] = {"bank", "ccb.sd", "bank"},
    [HIGH_COURT] = {"court-high", "court.sd", "court"},
    {"court-intermediate", "court.jn", "court"},
    {"court-basic", "court.lx", "court"},
};

const char *const demo_pieces[] = {"genesis.json",       "bank",        "court-high",
                                   "court-intermediate", "court-basic", "policy"};
const size_t      demo_pieces_n = COUNT_OF(demo_pieces);

struct demo {
    const char *folder;
    enum suite  suite;
    unsigned    base_port;
    char        origin[32];
    struct key  log, receipt, filer, submissions[DEMO_MEMBERS], witnesses[DEMO_MEMBERS];
    struct buf  policy, genesis;
    char        devices[DEMO_MEMBERS][DEMO_PATH]; /* "": the keys are files */
};

static void demo_fini(struct demo *d)
{
    buf_fini(&d->policy);
    buf_fini(&d->genesis);
}

/* --- keys and folders ------------------------------------------------------------------------- */

static enum gz_err path_of(const struct demo *d, const char *inner, const char *name,
                           char path[DEMO_PATH])
{
    const int n = snprintf(path, DEMO_PATH, "%s/%s/%s", d->folder, inner, name);
    return n < 0 || n >= DEMO_PATH ? GZ_LIMIT : GZ_OK;
}

static const char *device_of(const struct demo *d, size_t member)
{
    return d->devices[member][0] == 0 ? NULL : d->devices[member];
}

static enum gz_err make_key(const struct demo *d, const struct member *m, enum key_purpose purpose,
                            const char *name, struct key *out)
{
    char file[32], path[DEMO_PATH];
    snprintf(file, sizeof file, "%s.pem", process_purpose_word(purpose));
    TRY(path_of(d, m->folder, file, path));
    if (purpose == KEY_SEAL) return signer_create(path, SUITE_GM, purpose, bytes_str(name), out);
    const char *device = device_of(d, (size_t)(m - members));
    return device_keys_create((struct wanted_key){device, d->suite, purpose, bytes_str(name)}, path,
                              out);
}

/* With its public half beside it, to be registered with the other side. */
static enum gz_err make_shown_key(const struct demo *d, const struct member *m,
                                  enum key_purpose purpose, struct key *key)
{
    DEFER(buf_fini) struct buf vkey = {0};
    char                       file[32], path[DEMO_PATH];
    TRY(make_key(d, m, purpose, m->name, key));
    TRY(key_encode(key, &vkey));
    TRY(buf_add_byte(&vkey, '\n'));
    snprintf(file, sizeof file, "%s.vkey", process_purpose_word(purpose));
    TRY(path_of(d, m->folder, file, path));
    return file_create(path, buf_bytes(&vkey), FILE_MODE);
}

/* The bank files its suits at the courts' platform, which is the high court's. The receipt key is
 * agreed between the two and not in the genesis, as with every court that joined as a witness. */
static enum gz_err make_filing_keys(struct demo *d)
{
    struct key of_court;
    TRY(make_shown_key(d, &members[BANK], KEY_HTTP, &d->filer));
    TRY(make_shown_key(d, &members[HIGH_COURT], KEY_HTTP, &of_court));
    TRY(make_key(d, &members[HIGH_COURT], KEY_SEAL, members[HIGH_COURT].name, &of_court));
    return make_shown_key(d, &members[HIGH_COURT], KEY_RECEIPT, &of_court);
}

static enum gz_err make_keys(struct demo *d)
{
    for (size_t i = 0; i < DEMO_MEMBERS; i++) {
        const struct member *m = &members[i];
        char                 path[DEMO_PATH];
        TRY(path_join(d->folder, m->folder, path, sizeof path));
        TRY(folder_make(path, DEMO_FOLDER_MODE));
        TRY(make_key(d, m, KEY_SUBMISSION, m->name, &d->submissions[i]));
        if (i != BANK) TRY(make_key(d, m, KEY_WITNESS, m->name, &d->witnesses[i]));
    }
    TRY(make_key(d, &members[BANK], KEY_LOG, d->origin, &d->log));
    TRY(make_filing_keys(d));
    return make_key(d, &members[BANK], KEY_RECEIPT, members[BANK].name, &d->receipt);
}

static enum gz_err make_master(const struct demo *d, const char *name, const char *purpose)
{
    DEFER(buf_fini) struct buf why = {0};
    char                       path[DEMO_PATH];
    TRY(path_of(d, members[BANK].folder, name, path));
    const enum gz_err e = master_create(&(struct master_source){.path = path,
                                                                .device = device_of(d, BANK),
                                                                .device_purpose = purpose},
                                        &why);
    stream_write(stderr, &why);
    return e;
}

/* --- policy and genesis ----------------------------------------------------------------------- */

static enum gz_err add_url(const struct demo *d, size_t member, struct buf *out)
{
    return buf_addf(out, " http://127.0.0.1:%u\n", d->base_port + (unsigned)member);
}

static enum gz_err make_policy(struct demo *d)
{
    struct buf *out = &d->policy;
    TRY(buf_add_str(out, "log "));
    TRY(key_encode(&d->log, out));
    TRY(add_url(d, BANK, out));
    for (size_t i = BANK + 1; i < DEMO_MEMBERS; i++) {
        TRY(buf_addf(out, "witness %s ", members[i].name));
        TRY(key_encode(&d->witnesses[i], out));
        TRY(add_url(d, i, out));
    }
    TRY(buf_add_str(out, "group courts 2"));
    for (size_t i = BANK + 1; i < DEMO_MEMBERS; i++) TRY(buf_addf(out, " %s", members[i].name));
    return buf_add_str(out, "\nquorum courts\n");
}

static json_t *vkey(const struct key *k)
{
    DEFER(buf_fini) struct buf text = {0};
    return key_encode(k, &text) == GZ_OK ? json_stringn((const char *)text.p, text.n) : NULL;
}

static json_t *organisation(const struct demo *d, size_t i)
{
    return json_pack("{s:s, s:s, s:o, s:o, s:i, s:n}", "name", members[i].name, "role",
                     members[i].role, "submission", vkey(&d->submissions[i]), "receipt",
                     i == BANK ? vkey(&d->receipt) : json_null(), "from_index", 0, "until_index");
}

static json_t *organisations(const struct demo *d)
{
    json_t *list = json_array();
    for (size_t i = 0; i < DEMO_MEMBERS; i++)
        if (json_array_append_new(list, organisation(d, i)) != 0) {
            json_decref(list);
            return NULL;
        }
    return list;
}

static enum gz_err make_genesis(struct demo *d)
{
    char    created_at[TIME_TEXT_SIZE];
    json_t *genesis =
        json_pack("{s:s, s:s, s:s, s:s, s:o, s:s%, s:n}", "type", "guzheng/genesis/v1", "origin",
                  d->origin, "suite", suite_name(d->suite), "created_at",
                  time_encode(clock_now(), BEIJING_MINUTES, created_at), "organisations",
                  organisations(d), "policy", (const char *)d->policy.p, d->policy.n, "continues");
    char *text = json_dumps(genesis, JSON_INDENT(1));
    json_decref(genesis);
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_addf(&d->genesis, "%s\n", text);
    free(text);
    return e;
}

/* --- configurations --------------------------------------------------------------------------- */

static enum gz_err add_master_device(const struct demo *d, size_t member, struct buf *out)
{
    if (device_of(d, member) == NULL) return GZ_OK;
    TRY(buf_add_str(out, "master_device: "));
    TRY(json_add_string(bytes_str(d->devices[member]), out));
    return buf_add_byte(out, '\n');
}

static enum gz_err bank_text(const struct demo *d, struct buf *out)
{
    TRY(buf_addf(out,
                 "# 演示银行。各项的说明：guzheng bank --help。路径以本文件所在目录为准。\n"
                 "organisation: %s\n"
                 "genesis: ../genesis.json\n"
                 "listen_port: %u\n"
                 "api_port: %u\n"
                 "log_key: log.pem\n"
                 "submission_key: submission.pem\n"
                 "receipt_key: receipt.pem\n"
                 "submitted: submitted\n"
                 "clock_check: peers\n",
                 members[BANK].name, d->base_port, d->base_port + DEMO_MEMBERS));
    TRY(add_master_device(d, BANK, out));
    return buf_add_str(out, bank_folder_config);
}

static enum gz_err court_text(const struct demo *d, size_t i, struct buf *out)
{
    return buf_addf(
        out,
        "# 演示法院。各项的说明：guzheng witness --help。路径以本文件所在目录为准。\n"
        "organisation: %s\n"
        "genesis: ../genesis.json\n"
        "log_url: http://127.0.0.1:%u\n"
        "listen_port: %u\n"
        "witness_key: witness.pem\n"
        "folder: mirror\n"
        "submitted: %s\n"
        "clock_check: peers    # 仅用于演示：容器的内核常不报告时钟已同步；正式部署用 kernel\n",
        members[i].name, d->base_port, d->base_port + (unsigned)i,
        i == HIGH_COURT ? "submitted   # 与受理平台共用" : "\"\"         # 本院自己不发交易");
}

/* Behind all others; at the highest base port there is none left, and no platform. */
static unsigned platform_port(const struct demo *d)
{
    return d->base_port + DEMO_MEMBERS + 1;
}

/* The platform sends in the high court's name, so it shares the file of what was sent with that
 * court's witness. */
static enum gz_err platform_text(const struct demo *d, struct buf *out)
{
    TRY(buf_addf(out,
                 "# 演示的法院受理平台。各项的说明：guzheng court --config F --help。\n"
                 "organisation: %s\n"
                 "genesis: ../genesis.json\n"
                 "mirror_url: http://127.0.0.1:%u\n"
                 "log_url: http://127.0.0.1:%u\n"
                 "listen_port: %u\n"
                 "base_url: https://court.example   # 申请人签名所用的地址\n"
                 "submission_key: submission.pem\n"
                 "receipt_key: receipt.pem\n"
                 "http_key: http.pem\n"
                 "seal_key: seal.pem\n"
                 "folder: platform\n"
                 "vault_folder: platform/vault\n"
                 "master_key: platform-master.key\n"
                 "database: platform/court.sqlite\n"
                 "identity_folder: platform/identity\n"
                 "identity_master_key: platform-identity-master.key\n"
                 "identity_database: platform/identity.sqlite\n"
                 "submitted: submitted\n"
                 "socket: court.sock\n"
                 "clock_check: peers\n"
                 "filers:\n"
                 "  - key: ",
                 members[HIGH_COURT].name, d->base_port + HIGH_COURT, d->base_port,
                 platform_port(d)));
    TRY(key_encode(&d->filer, out));
    return buf_add_byte(out, '\n');
}

static enum gz_err write_platform(const struct demo *d)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[DEMO_PATH];
    if (platform_port(d) > PORT_MAX) return GZ_OK;
    TRY(add_master_device(d, HIGH_COURT, &text));
    TRY(platform_text(d, &text));
    TRY(path_of(d, members[HIGH_COURT].folder, "platform.yaml", path));
    return file_create(path, buf_bytes(&text), FILE_MODE);
}

static enum gz_err write_config(const struct demo *d, size_t i)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[DEMO_PATH];
    TRY(i == BANK ? bank_text(d, &text) : court_text(d, i, &text));
    TRY(path_of(d, members[i].folder, "config.yaml", path));
    return file_create(path, buf_bytes(&text), FILE_MODE);
}

static enum gz_err write_data(const struct demo *d)
{
    char path[DEMO_PATH];
    TRY(path_join(d->folder, members[BANK].folder, path, sizeof path));
    return bank_folder_write_data(path);
}

/* --- all of it -------------------------------------------------------------------------------- */

static enum gz_err write_shared(const struct demo *d)
{
    DEFER(process_genesis_fini) struct process_genesis read_back = {0};
    char                                               path[DEMO_PATH];
    TRY(path_join(d->folder, "policy", path, sizeof path));
    TRY(file_create(path, buf_bytes(&d->policy), FILE_MODE));
    TRY(path_join(d->folder, "genesis.json", path, sizeof path));
    TRY(file_create(path, buf_bytes(&d->genesis), FILE_MODE));
    return process_read_genesis(path, &read_back);
}

enum gz_err demo_make(const char *folder, enum suite suite, unsigned base_port, const char *devices)
{
    DEFER(demo_fini)
    struct demo d = {.folder = folder, .suite = suite, .base_port = base_port};
    assert(base_port >= DEMO_PORT_MIN && base_port <= DEMO_PORT_MAX);
    snprintf(d.origin, sizeof d.origin, "guzheng/demo-%s", suite_name(suite));
    for (size_t i = 0; devices != NULL && i < DEMO_MEMBERS; i++)
        if (snprintf(d.devices[i], DEMO_PATH, "%s/%s.yaml", devices, members[i].folder) >=
            DEMO_PATH)
            return GZ_LIMIT;
    TRY(make_keys(&d));
    TRY(make_policy(&d));
    TRY(make_genesis(&d));
    TRY(write_shared(&d));
    for (size_t i = 0; i < DEMO_MEMBERS; i++) TRY(write_config(&d, i));
    TRY(write_platform(&d));
    TRY(write_data(&d));
    TRY(make_master(&d, "master.key", "master"));
    return make_master(&d, "identity-master.key", "identity_master");
}
