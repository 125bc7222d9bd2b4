#include "cli/consortium/continued_keys.h"

#include <stdio.h>
#include <string.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "ledger/policy_keys.h"

enum { KEYS_FILE_MAX = 64 * 1024 };

static enum gz_err print_why_new_key_is_refused(const char *name, enum key_purpose purpose,
                                                const char *reason)
{
    fprintf(stderr, "guzheng: %s 的 %s 密钥%s\n", name, process_purpose_word(purpose), reason);
    return GZ_MISMATCH;
}

static const struct key *find_replacement_key(const struct continued_keys *keys,
                                              enum key_purpose purpose, struct bytes name)
{
    for (size_t i = 0; i < keys->n; i++)
        if (keys->list[i].purpose == purpose && bytes_eq(bytes_str(keys->list[i].name), name))
            return &keys->list[i];
    return NULL;
}

enum gz_err continued_keys_read(const char *path, struct continued_keys *out)
{
    DEFER(buf_fini) struct buf text = {0};
    const size_t               before = out->n;
    enum gz_err                e = file_read(path, KEYS_FILE_MAX, &text);
    if (e == GZ_OK) e = buf_add_byte(&text, '\n');
    struct bytes rest = buf_bytes(&text), line;
    while (e == GZ_OK && bytes_take_line(&rest, &line)) {
        struct key k;
        if (line.n > 0 && line.p[line.n - 1] == '\r') line.n--;
        if (line.n == 0) continue;
        e = out->n < CONTINUED_KEYS_MAX ? key_decode(line, &k) : GZ_LIMIT;
        if (e != GZ_OK) break;
        if (find_replacement_key(out, k.purpose, bytes_str(k.name)) != NULL)
            return print_why_new_key_is_refused(k.name, k.purpose, "重复提供 (given twice)");
        out->list[out->n++] = k;
    }
    if (e == GZ_OK && out->n > before) return GZ_OK;
    fprintf(stderr, "guzheng init-chain: %s 无法读取，或不是 guzheng ledger new-keys 的输出\n",
            path);
    return GZ_MALFORMED;
}

/* --- validating the members' replacement keys ------------------------------------------------- */

static const struct key *find_old_key_in_policy(const struct policy *p, const struct key *k)
{
    for (size_t i = 0; i < policy_keys_count(p); i++) {
        const struct key *old = policy_keys_at(p, i, NULL);
        if (old->purpose == k->purpose && strcmp(old->name, k->name) == 0) return old;
    }
    return NULL;
}

static bool buffer_contains(const struct buf *in, const struct buf *text)
{
    return in->n > 0 && memmem(in->p, in->n, text->p, text->n) != NULL;
}

static enum gz_err check_key_is_unused(const struct key *k, const struct process_genesis *old)
{
    DEFER(buf_fini) struct buf vkey = {0};
    if (k->public_n == 0) return GZ_OK;
    TRY(key_encode(k, &vkey));
    if (!buffer_contains(&old->wire, &vkey) && !buffer_contains(&old->earlier, &vkey)) return GZ_OK;
    return print_why_new_key_is_refused(k->name, k->purpose, "已使用过 (it has been used)");
}

static enum gz_err check_newcomer_keys_are_unused(const struct continued_members *m,
                                                  const struct process_genesis   *old)
{
    TRY(check_key_is_unused(&m->witness, old));
    TRY(check_key_is_unused(&m->submission, old));
    return check_key_is_unused(&m->receipt, old);
}

static enum gz_err check_replacement_key(const struct continued_keys *keys, const struct key *k,
                                         const struct process_genesis *old)
{
    const bool of_row = k->purpose == KEY_SUBMISSION || k->purpose == KEY_RECEIPT;

    const bool is_known = of_row ? process_is_founder(&old->genesis, k->name)
                                 : find_old_key_in_policy(old->genesis.policy, k) != NULL;
    if (!is_known || k->suite != old->genesis.suite)
        return print_why_new_key_is_refused(k->name, k->purpose,
                                            "在原创世文件中无对应项 (it replaces none)");
    TRY(check_key_is_unused(k, old));
    if (k->purpose == KEY_RECEIPT &&
        find_replacement_key(keys, KEY_SUBMISSION, bytes_str(k->name)) == NULL)
        return print_why_new_key_is_refused(k->name, k->purpose, "须与其 submission 密钥一并更换");
    return GZ_OK;
}

static bool is_bank(const struct genesis *g, struct bytes name)
{
    for (const struct genesis_row *r = g->rows; r < g->rows + g->rows_n; r++)
        if (bytes_eq(r->name, name)) return bytes_eq(r->role, BYTES_LIT("bank"));
    return false;
}

/* Checks that the necessary keys are replaced when the evidence log restarts from an earlier
 * checkpoint. The log's signing key must change, so that courts cannot cosign the old log again. An
 * organisation whose later entries are dropped must change its submission key, so that nobody can
 * replay those entries. */
static enum gz_err check_keys_replaced_for_successor_log(const struct continued_keys *keys,
                                                         const struct continued_log  *l)
{
    const struct process_genesis *old = &l->sides.genesis;
    const struct ledger          *ledger = chain_ledger(l->side->chain);
    if (policy_count_logs(old->genesis.policy) > 1) {
        fputs("guzheng init-chain: 这是联盟链：换钥用 guzheng gov，或给出各成员的 member.json\n",
              stderr);
        return GZ_MISMATCH;
    }
    for (size_t i = 0; i < keys->n; i++) TRY(check_replacement_key(keys, &keys->list[i], old));
    if (find_replacement_key(keys, KEY_LOG, old->genesis.origin) == NULL)
        return print_why_new_key_is_refused(old->origin, KEY_LOG,
                                            "每次接续都须更换：银行执行 guzheng ledger new-keys");
    for (size_t i = 0; i < ledger_count_orgs(ledger); i++) {
        const struct bytes org = ledger_org_name(ledger, (uint16_t)i);
        char               name[SUBMISSION_ORG_MAX + 1];
        (void)snprintf(name, sizeof name, "%.*s", (int)org.n, (const char *)org.p);
        const bool leaves = strcmp(name, keys->members.leaver) == 0 && !is_bank(&old->genesis, org);
        if (!leaves && continued_log_count_left(l, org) > 0 &&
            find_replacement_key(keys, KEY_SUBMISSION, org) == NULL)
            return print_why_new_key_is_refused(
                name, KEY_SUBMISSION,
                "也须更换，因其有条目留在接续点之后：请该机构执行 guzheng ledger new-keys");
    }
    return GZ_OK;
}

/* --- replacing members' keys in the list of trusted keys and in the genesis file -------------- */

static enum gz_err replace_key_in_policy_text(const struct key *old_key, const struct key *new_key,
                                              struct buf *policy)
{
    DEFER(buf_fini) struct buf from = {0}, made = {0};
    TRY(key_encode(old_key, &from));
    const uint8_t *at = memmem(policy->p, policy->n, from.p, from.n);
    if (at == NULL) return GZ_CORRUPT;
    const size_t before = (size_t)(at - policy->p);
    TRY(buf_add(&made, bytes_slice(buf_bytes(policy), 0, before)));
    TRY(key_encode(new_key, &made));
    TRY(buf_add(&made, bytes_slice(buf_bytes(policy), before + from.n, policy->n)));
    policy->n = 0;
    return buf_add(policy, buf_bytes(&made));
}

static enum gz_err set_genesis_row_key(json_t *row, const char *member, const struct key *k)
{
    DEFER(buf_fini) struct buf vkey = {0};
    if (k == NULL) return GZ_OK;
    TRY(key_encode(k, &vkey));
    return json_put(row, member, json_stringn((const char *)vkey.p, vkey.n));
}

/* Updates an organisation's entry (`row`) in the genesis file if it has a new key for signing log
 * submissions. The old entry expires at log index `log_size`, and an entry with the new key is
 * appended to `added`. */
static enum gz_err replace_submission_key_in_genesis(const struct continued_keys *keys, json_t *row,
                                                     json_int_t log_size, json_t *added)
{
    const struct bytes name = json_member_bytes(row, "name");
    const struct key  *submission = find_replacement_key(keys, KEY_SUBMISSION, name);
    if (submission == NULL) return GZ_OK;
    json_t *next = json_deep_copy(row);
    if (json_array_append_new(added, next) != 0 ||
        json_object_set_new(row, "until_index", json_integer(log_size)) != 0 ||
        json_object_set_new(next, "from_index", json_integer(log_size)) != 0)
        return GZ_MEMORY;
    TRY(set_genesis_row_key(next, "submission", submission));
    return set_genesis_row_key(next, "receipt", find_replacement_key(keys, KEY_RECEIPT, name));
}

static enum gz_err replace_keys_in_genesis(const struct continued_keys  *keys,
                                           const struct process_genesis *old, uint64_t size,
                                           struct buf *policy, json_t **rows)
{
    DEFER(json_unref) json_t *genesis = json_loadb((const char *)old->wire.p, old->wire.n, 0, NULL);
    DEFER(json_unref) json_t *added = json_array();
    json_t                   *list = json_object_get(genesis, "organisations");
    TRY(buf_add(policy, old->genesis.policy_text));
    for (size_t i = 0; i < keys->n; i++) {
        const struct key *replaced = find_old_key_in_policy(old->genesis.policy, &keys->list[i]);
        if (replaced != NULL) TRY(replace_key_in_policy_text(replaced, &keys->list[i], policy));
    }
    JSON_EACH(row, list)
        if (json_is_null(json_object_get(row, "until_index")))
            TRY(replace_submission_key_in_genesis(keys, row, (json_int_t)size, added));
    if (json_array_extend(list, added) != 0) return GZ_MEMORY;
    TRY(continued_members_apply(&keys->members, size, policy, list));
    TRY(check_newcomer_keys_are_unused(&keys->members, old));
    *rows = json_incref(list);
    return GZ_OK;
}

enum gz_err continued_keys_apply(const struct continued_keys *keys, const struct continued_log *l,
                                 struct buf *policy, json_t **rows)
{
    TRY(check_keys_replaced_for_successor_log(keys, l));
    return replace_keys_in_genesis(keys, &l->sides.genesis, l->size, policy, rows);
}

/* --- Finding the keys that changed ------------------------------------------------------------ */

bool is_key_valid_in_genesis(const struct genesis *g, const struct key *k)
{
    bool is = policy_keys_have(g->policy, k);
    for (const struct genesis_row *r = g->rows; r < g->rows + g->rows_n; r++)
        is |= r->until_index == UINT64_MAX &&
              (policy_keys_are_equal(&r->submission, k) ||
               (r->has_receipt && policy_keys_are_equal(&r->receipt, k)));
    return is;
}

static void add_key_if_new_in_genesis(const struct genesis *old, const struct key *k,
                                      struct continued_keys *out)
{
    if (strcmp(k->name, out->members.witness.name) == 0) return; /* It replaces no key. */
    if (!is_key_valid_in_genesis(old, k) && out->n < CONTINUED_KEYS_MAX) out->list[out->n++] = *k;
}

enum gz_err find_keys_changed_in_new_genesis(const struct process_genesis *old,
                                             const struct process_genesis *next,
                                             struct continued_keys        *out)
{
    const struct genesis      *g = &next->genesis;
    DEFER(buf_fini) struct buf policy = {0};
    DEFER(json_unref) json_t  *rows = NULL;
    DEFER(json_unref) json_t *given = json_loadb((const char *)next->wire.p, next->wire.n, 0, NULL);
    continued_members_find(&old->genesis, g, &out->members);
    add_key_if_new_in_genesis(&old->genesis, policy_log(g->policy, 0), out);
    for (size_t i = 0; i < policy_count_witnesses(g->policy); i++)
        add_key_if_new_in_genesis(&old->genesis, policy_witness(g->policy, i, NULL), out);
    for (const struct genesis_row *r = g->rows; r < g->rows + g->rows_n; r++) {
        if (r->until_index != UINT64_MAX) continue;
        add_key_if_new_in_genesis(&old->genesis, &r->submission, out);
        if (r->has_receipt) add_key_if_new_in_genesis(&old->genesis, &r->receipt, out);
    }
    for (size_t i = 0; i < out->n; i++) TRY(check_key_is_unused(&out->list[i], old));
    const enum gz_err e = replace_keys_in_genesis(out, old, g->continues.size, &policy, &rows);
    if (e != GZ_CORRUPT) TRY(e);
    const bool is_same = e == GZ_OK && bytes_eq(buf_bytes(&policy), g->policy_text) &&
                         json_equal(rows, json_object_get(given, "organisations"));
    return is_same ? GZ_OK : GZ_MISMATCH;
}

void continued_keys_print(const struct continued_keys *keys)
{
    for (size_t i = 0; i < keys->n; i++)
        printf("  更换  %s 的 %s 密钥\n", keys->list[i].name,
               process_purpose_word(keys->list[i].purpose));
}
