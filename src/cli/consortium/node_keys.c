#include "cli/consortium/node_keys.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/text.h"
#include "host/error_text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "ledger/policy_keys.h"

enum { NODE_KEYS = 3, FILE_MODE = 0644, SUFFIX_SIZE = 48 };

/* The files of a node. Its configuration does not name the submission key, with which only the
 * bank, the platform and `guzheng gov` sign. */
struct node_files {
    const struct consortium_member_process *member;
    char              description_path[LEDGER_PATH_SIZE], submission_path[LEDGER_PATH_SIZE];
    json_t           *description; /* member.json */
    struct member_key keys[NODE_KEYS];
};

static void node_files_fini(struct node_files *f)
{
    json_decref(f->description);
}

static void path_beside(const char *file, const char *name, char out[LEDGER_PATH_SIZE])
{
    const char *slash = strrchr(file, '/');
    (void)snprintf(out, LEDGER_PATH_SIZE, "%.*s%s", slash == NULL ? 0 : (int)(slash + 1 - file),
                   file, name);
}

static enum gz_err node_files_init(struct node_files *f, const struct consortium_member_process *m,
                                   const char *config)
{
    if (m->process != MEMBER_NODE) {
        fprintf(stderr, "guzheng ledger: %s 不是节点的配置 (node.yaml)\n", config);
        return GZ_MISMATCH;
    }
    path_beside(config, "member.json", f->description_path);
    path_beside(config, "submission.pem", f->submission_path);
    f->member = m;
    f->keys[0] = m->keys[0];
    f->keys[1] = m->keys[1];
    f->keys[2] = (struct member_key){KEY_SUBMISSION, f->submission_path};
    f->description = json_load_file(f->description_path, 0, NULL);
    if (json_is_object(f->description)) return GZ_OK;
    fprintf(stderr, "guzheng ledger: %s 不可用 (cannot be read)\n", f->description_path);
    return GZ_MISSING;
}

static enum gz_err read_public_key(const struct node_files *f, enum key_purpose purpose,
                                   const char *path, struct key *out)
{
    DEFER(signer_free) struct signer *signer = NULL;
    const struct genesis             *g = &f->member->genesis.genesis;
    const struct bytes name = purpose == KEY_LOG ? g->origin : bytes_str(f->member->organisation);
    TRY(signer_open(path, g->suite, purpose, name, &signer));
    *out = *signer_key(signer);
    return GZ_OK;
}

/* member.json is stale if somebody has replaced a key file by hand. */
static enum gz_err describe_present_keys(struct node_files *f)
{
    for (const struct member_key *k = f->keys; k < f->keys + NODE_KEYS; k++) {
        DEFER(buf_fini) struct buf vkey = {0};
        struct key                 key;
        if (read_public_key(f, k->purpose, k->path, &key) != GZ_OK) continue;
        TRY(key_encode(&key, &vkey));
        json_member_set(f->description, process_purpose_word(k->purpose), buf_bytes(&vkey));
    }
    return GZ_OK;
}

/* --- Before the vote -------------------------------------------------------------------------- */

/* Sets is_chosen[i] for each of f->keys that the list, such as "log,witness", names. */
static enum gz_err choose_keys(const struct node_files *f, const char *list,
                               bool is_chosen[NODE_KEYS])
{
    for (const char *word = list;; word++) {
        const struct bytes purpose = {(const uint8_t *)word, strcspn(word, ",")};
        size_t             i = 0;
        while (i < NODE_KEYS &&
               !bytes_eq(purpose, bytes_str(process_purpose_word(f->keys[i].purpose))))
            i++;
        if (i == NODE_KEYS) break;
        is_chosen[i] = true;
        word += purpose.n;
        if (*word == 0) return GZ_OK;
    }
    fputs("guzheng ledger: --keys 只能列出 log、witness、submission，以逗号分隔。"
          "银行的回执密钥须另建新链才能更换\n",
          stderr);
    return GZ_MALFORMED;
}

enum gz_err node_keys_make_next(const struct consortium_member_process *m,
                                const struct ledger_options            *o)
{
    DEFER(node_files_fini) struct node_files f = {0};
    bool                                     is_chosen[NODE_KEYS] = {0};
    TRY(node_files_init(&f, m, o->config));
    TRY(choose_keys(&f, o->keys == NULL ? "log,witness" : o->keys, is_chosen));
    TRY(describe_present_keys(&f));
    for (size_t i = 0; i < NODE_KEYS; i++) {
        DEFER(buf_fini) struct buf vkey = {0};
        if (!is_chosen[i]) continue;
        TRY(consortium_member_make_next_key(m, &f.keys[i], o->device, &vkey));
        json_member_set(f.description, process_purpose_word(f.keys[i].purpose), buf_bytes(&vkey));
    }
    return json_dumpf(f.description, stdout, JSON_INDENT(1)) == 0 && puts("") >= 0 ? GZ_OK : GZ_IO;
}

/* --- After the vote --------------------------------------------------------------------------- */

struct decided_keys {
    struct governance_file *governance;
    struct policies        *policies;
};

static void decided_keys_fini(struct decided_keys *d)
{
    governance_file_close(&d->governance);
    policies_free(&d->policies);
}

static enum gz_err read_decided_keys(const struct consortium_member_process *m,
                                     struct decided_keys                    *out)
{
    DEFER(buf_fini) struct buf why = {0};
    const struct bytes         genesis = buf_bytes(&m->genesis.wire);
    const char                *reason = "";
    TRY(process_say("ledger", "无法读取表决记录，请先启动节点并等其追平",
                    governance_file_read(m->log_folder, genesis, &out->governance, &why), &why));
    TRY(policies_new(genesis, &out->policies, &reason));
    return governance_file_visit(out->governance, UINT64_MAX, out->policies, policies_see);
}

static bool is_in_force(const struct decided_keys *d, const struct key *k)
{
    if (k->purpose != KEY_SUBMISSION)
        return policy_keys_have(policies_at(d->policies, UINT64_MAX).policy, k);
    const struct gov_key *row =
        gov_find_key(governance_file_state(d->governance), bytes_str(k->name), k->id);
    return row != NULL && row->until == UINT64_MAX && policy_keys_are_equal(&row->key, k);
}

/* The old key is linked aside first, so that the key file exists at every moment. */
static enum gz_err replace_key_file(const char *path, const char *next, const char *suffix)
{
    char aside[LEDGER_PATH_SIZE], folder[LEDGER_PATH_SIZE];
    TRY(path_append_suffix(path, suffix, aside));
    if (link(path, aside) != 0 && errno != EEXIST && errno != ENOENT) return GZ_IO;
    TRY(file_rename(next, path));
    path_beside(path, ".", folder);
    return folder_sync(folder);
}

/* GZ_MISSING: there is no new key. GZ_BUSY: the new key is not in force. */
static enum gz_err adopt_key(const struct node_files *f, const struct decided_keys *d,
                             const struct member_key *k)
{
    char       next[LEDGER_PATH_SIZE], id[2 * KEY_ID_SIZE + 1], suffix[SUFFIX_SIZE];
    struct key key = {0};
    TRY(path_append_suffix(k->path, NEXT_KEY_SUFFIX, next));
    if (access(next, F_OK) != 0) return GZ_MISSING;
    TRY(process_say("ledger", next, read_public_key(f, k->purpose, next, &key), &(struct buf){0}));
    if (!is_in_force(d, &key)) {
        fprintf(stderr, "guzheng ledger: %s 尚未生效：请等提案通过、本节点追平后重新执行\n", next);
        return GZ_BUSY;
    }
    text_to_hex(BYTES_OF(key.id), id);
    (void)snprintf(suffix, sizeof suffix, ".before-v%llu-%s",
                   (unsigned long long)policies_at(d->policies, UINT64_MAX).version, id);
    const enum gz_err e = replace_key_file(k->path, next, suffix);
    if (e != GZ_OK) fprintf(stderr, "guzheng ledger: %s 未能换上：%s\n", next, error_text(e));
    else printf("已换上新的 %s 密钥：%s\n", process_purpose_word(k->purpose), k->path);
    return e;
}

static enum gz_err save_description(struct node_files *f)
{
    TRY(describe_present_keys(f));
    char *text = json_dumps(f->description, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = file_replace(f->description_path, bytes_str(text), FILE_MODE);
    free(text);
    return process_say("ledger", f->description_path, e, &(struct buf){0});
}

enum gz_err node_keys_adopt(const struct ledger_options *o)
{
    DEFER(consortium_member_fini) struct consortium_member_process m = {0};
    DEFER(node_files_fini) struct node_files                       f = {0};
    DEFER(decided_keys_fini) struct decided_keys                   decided = {0};
    enum gz_err                                                    outcome = GZ_OK;
    size_t                                                         adopted = 0;
    TRY(consortium_member_read_config(o->node, &m));
    TRY(node_files_init(&f, &m, o->node));
    TRY(read_decided_keys(&m, &decided));
    for (size_t i = 0; i < NODE_KEYS; i++) {
        const enum gz_err e = adopt_key(&f, &decided, &f.keys[i]);
        adopted += e == GZ_OK;
        if (e != GZ_OK && e != GZ_MISSING) outcome = e;
    }
    TRY(save_description(&f));
    if (adopted > 0)
        puts("请重启节点并备份。更换了提交密钥的，银行进程或受理平台也须换用、重启并备份");
    else if (outcome == GZ_OK) puts("没有待启用的新密钥");
    return outcome;
}
