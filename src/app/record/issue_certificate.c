#include "app/record/issue_certificate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/audit_note.h"
#include "app/record/record_parts.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "core/json.h"
#include "core/self_signed.h"
#include "core/verify.h"
#include "host/turn.h"
#include "intake/kind_file.h"
#include "intake/masked_text.h"
#include "log/policies.h"
#include "store/evidence/correction.h"
#include "store/evidence/timestamp.h"

/* Room to decode one record's disclosures: they are sealed together in at most VAULT_PLAIN_MAX, of
 * which a row makes far less. */
enum { DISCLOSURES_MEMORY_PER_BYTE = 4, MEMORY_LEAST = 64 * 1024 };

void issued_certificate_fini(struct issued_certificate *c)
{
    buf_fini(&c->gzcert);
    buf_fini(&c->masked_text);
    buf_fini(&c->missing);
}

/* --- choosing --------------------------------------------------------------------------------- */

/* The chosen disclosures of a record. */
struct selection {
    struct buf         plain, memory; /* all D that could be opened, LF behind each; for decoding */
    const struct kind *kind;          /* NULL: the installation has it no more */
    size_t             n;
    struct bytes      *list; /* into plain, in the order of the kind's fields */
    size_t             rank[ENTRY_DISCLOSURES_MAX];
};
static void selection_fini(struct selection *s)
{
    wiped_buf_fini(&s->plain);
    buf_fini(&s->memory);
    free(s->list);
}

static bool take_name(struct bytes *rest, struct bytes *name)
{
    if (rest->n == 0) return false;
    const size_t comma = bytes_find(*rest, ',');
    *name = bytes_slice(*rest, 0, comma);
    *rest = bytes_slice(*rest, comma < rest->n ? comma + 1 : comma, rest->n);
    return true;
}

static bool is_chosen(const struct certificate_choice *choice, struct bytes name)
{
    struct bytes rest = choice->names, one;
    if (choice->all) return true;
    while (take_name(&rest, &one))
        if (bytes_eq(one, name)) return true;
    return false;
}

/* "file/3" → its number and the file's own name. */
static enum gz_err note_file(const struct disclosure *d, struct issued_certificate *out)
{
    struct disclosed_file    f;
    struct certificate_file *to = &out->files[out->files_n];
    char                     field[16];
    if (!bytes_starts(d->name, bytes_str("file/"))) return GZ_OK;
    if (out->files_n == CERTIFICATE_FILES_MAX || d->name.n >= sizeof field) return GZ_LIMIT;
    TRY(disclosed_file_decode(d, &f));
    if (f.name.n >= sizeof to->name) return GZ_LIMIT;
    snprintf(field, sizeof field, "%.*s", (int)d->name.n, (const char *)d->name.p);
    if (sscanf(field, "file/%u", &to->n) != 1) return GZ_CORRUPT;
    to->name[json_unescape(f.name, (uint8_t *)to->name)] = 0;
    out->files_n++;
    return GZ_OK;
}

/* Behind those of fields before it in the kind: the two vaults give each their own. */
static void place(struct selection *s, struct bytes name, struct bytes d)
{
    const size_t rank = s->kind == NULL ? 0 : kind_find(s->kind, name);
    size_t       at = s->n++;
    for (; at > 0 && s->rank[at - 1] > rank; at--) {
        s->list[at] = s->list[at - 1];
        s->rank[at] = s->rank[at - 1];
    }
    s->list[at] = d;
    s->rank[at] = rank;
}

/* Nothing of a file is shown but that it was not disclosed. */
static enum gz_err note_masked(const struct kind_field *field, const struct disclosure *d,
                               struct issued_certificate *out)
{
    struct masked_value *to = &out->masked[out->masked_n];
    if (bytes_starts(d->name, BYTES_LIT("file/"))) return GZ_OK;
    if (out->masked_n == COUNT_OF(out->masked)) return GZ_LIMIT;
    to->name.n = d->name.n; /* where they stand is known when all are there */
    TRY(buf_add(&out->masked_text, d->name));
    const size_t before = out->masked_text.n;
    TRY(masked_text_add(field, d->value, &out->masked_text));
    to->text.n = out->masked_text.n - before;
    out->masked_n++;
    return GZ_OK;
}

static void place_masked(struct issued_certificate *out)
{
    const uint8_t *at = out->masked_text.p;
    for (size_t i = 0; i < out->masked_n; i++) {
        out->masked[i].name.p = at;
        out->masked[i].text.p = at + out->masked[i].name.n;
        at = out->masked[i].text.p + out->masked[i].text.n;
    }
}

/* Does this holder see it in full? Of a masked view the rest is noted. */
static enum gz_err choose_one(const struct certificate_choice *choice, const struct kind *kind,
                              const struct disclosure *d, struct issued_certificate *out,
                              bool *chosen)
{
    const struct kind_field *field = kind_field_named(kind, d->name);
    const bool               is_open = field != NULL && field->mask == MASK_NONE;
    *chosen = choice->masked ? is_open : is_chosen(choice, d->name);
    if (choice->shows != NULL && field != NULL) *chosen |= choice->shows(kind->name, d->name);
    return choice->masked && !is_open ? note_masked(field, d, out) : GZ_OK;
}

static bool has_field(const struct bytes *names, size_t n, struct bytes name)
{
    for (size_t i = 0; i < n; i++)
        if (bytes_eq(names[i], name)) return true;
    return false;
}

/* names: of all the record's disclosures. out stays empty where it has every chosen one. */
static enum gz_err explain_missing(struct bytes choice, const struct bytes *names, size_t n,
                                   struct buf *out)
{
    struct bytes one;
    while (take_name(&choice, &one)) {
        if (has_field(names, n, one)) continue;
        TRY(buf_add_str(out, out->n == 0 ? "该记录不含所选的字段 " : "、"));
        TRY(buf_add(out, one));
    }
    if (out->n == 0) return GZ_OK;
    TRY(buf_add_str(out, "，现有字段 "));
    for (size_t i = 0; i < n; i++) {
        if (i > 0) TRY(buf_add_str(out, "、"));
        TRY(buf_add(out, names[i]));
    }
    return buf_add_byte(out, 0);
}

static enum gz_err choose(const struct certificate_choice *choice, struct selection *s,
                          struct issued_certificate *out, const char **why)
{
    struct bytes names[CATALOG_FIELDS_MAX];
    size_t       names_n = 0;
    struct bytes rest = buf_bytes(&s->plain), d;
    const size_t room = MEMORY_LEAST + DISCLOSURES_MEMORY_PER_BYTE * s->plain.n;
    TRY(buf_reserve(&s->memory, room));
    struct arena arena = {.p = s->memory.p, .cap = room};
    s->list = calloc(ENTRY_DISCLOSURES_MAX, sizeof *s->list);
    if (s->list == NULL) return GZ_MEMORY;
    while (bytes_take_line(&rest, &d)) {
        struct disclosure about;
        if (disclosure_decode(d, &arena, &about, why) != GZ_OK) return GZ_CORRUPT;
        if (names_n < COUNT_OF(names)) names[names_n++] = about.name;
        bool chosen;
        TRY(choose_one(choice, s->kind, &about, out, &chosen));
        if (!chosen) continue;
        if (s->n == ENTRY_DISCLOSURES_MAX) return GZ_CORRUPT;
        place(s, about.name, d);
        TRY(note_file(&about, out));
    }
    place_masked(out);
    const bool by_name = !choice->all && !choice->masked;
    if (by_name) TRY(explain_missing(choice->names, names, names_n, &out->missing));
    if (out->missing.n == 0) return GZ_OK;
    *why = (const char *)out->missing.p;
    return GZ_MISSING;
}

/* A part that is not there must not look like a record that is not there. */
static enum gz_err lost(enum gz_err state)
{
    return state == GZ_MISSING ? GZ_CORRUPT : state;
}

static enum gz_err gather(const struct record_parts *parts, struct selection *s)
{
    TRY(buf_reserve(&s->plain, parts->plain[SIDE_IDENTITY].n + parts->plain[SIDE_BUSINESS].n + 1));
    TRY(buf_add(&s->plain, buf_bytes(&parts->plain[SIDE_IDENTITY])));
    return buf_add(&s->plain, buf_bytes(&parts->plain[SIDE_BUSINESS]));
}

/* Where one vault's part is lost, what lies in the other can still be chosen by name. */
static enum gz_err choose_opened(const struct record_parts       *parts,
                                 const struct certificate_choice *choice, struct selection *s,
                                 struct issued_certificate *out, const char **why)
{
    enum gz_err state = GZ_OK;
    for (size_t i = 0; i < SIDES; i++)
        if (state == GZ_OK) state = parts->state[i];
    const bool needs_both = choice->all || choice->masked || choice->needs_both_vaults;
    if (needs_both && state != GZ_OK) return lost(state);
    const enum gz_err e = choose(choice, s, out, why);
    return e == GZ_MISSING && state != GZ_OK ? lost(state) : e;
}

/* --- proof ------------------------------------------------------------------------------------ */

enum { HASH_TEXT = 48 /* base64 of a hash */ };
enum { STAMPED_WITHIN_S = 600 }; /* behind the first one: a stamp is worth so much delay */

/* Where the version of the policy that judges the checkpoint is closed, the way to its last one. */
struct proved {
    struct buf           text, stamp; /* stamp: a token in base64, or empty */
    const struct policy *policy;
    uint64_t             checkpoint_size;
    bool                 has_consistency;
    size_t               n;
    char                 hashes[MERKLE_DEPTH_MAX][HASH_TEXT];
    struct bytes         list[MERKLE_DEPTH_MAX];
};
static void proved_fini(struct proved *p)
{
    buf_fini(&p->text);
    buf_fini(&p->stamp);
}

static enum gz_err add_consistency(const struct bank *bank, uint64_t size, struct proved *out)
{
    struct policies   *policies = log_service_policies(bank->log);
    struct merkle_path path = {0};
    out->policy = bank->policy;
    if (policies == NULL) return GZ_OK;
    const struct policy_term term = policies_at(policies, size);
    out->policy = term.policy;
    out->has_consistency = term.closed != 0;
    if (!out->has_consistency || term.until == size) return GZ_OK;
    const enum gz_err e = chain_consistency(log_service_chain(bank->log), size, term.until, &path);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_BUSY : e;
    for (; out->n < path.n; out->n++) {
        const size_t n = base64_encoded_size(BASE64_STD_PADDED, HASH_SIZE);
        base64_encode(BASE64_STD_PADDED, BYTES_OF(path.path[out->n].b), out->hashes[out->n]);
        out->list[out->n] = (struct bytes){(const uint8_t *)out->hashes[out->n], n};
    }
    return GZ_OK;
}

/* In place of the first checkpoint that covers the record, one soon behind it that an authority has
 * stamped. */
static enum gz_err prefer_stamped(const struct bank *bank, struct db *db,
                                  struct kept_checkpoint *kept, struct buf *note, struct buf *stamp)
{
    DEFER(buf_fini) struct buf token = {0}, stamped = {0};
    struct kept_checkpoint     later;
    uint64_t                   size;
    enum gz_err                e = timestamp_covering(db, kept->size - 1, &size, &token);
    if (e == GZ_OK)
        e = checkpoint_store_at(log_service_checkpoints(bank->log), size, &stamped, &later);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    if (later.quorum_time > kept->quorum_time + STAMPED_WITHIN_S) return GZ_OK;
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&token), stamp));
    *kept = later;
    note->n = 0;
    return buf_add(note, buf_bytes(&stamped));
}

/* Under the earliest kept checkpoint that covers the record, or a stamped one. */
static enum gz_err prove(const struct bank *bank, struct db *db, const struct record *r,
                         struct proved *out)
{
    DEFER(buf_fini) struct buf note = {0};
    struct kept_checkpoint     kept;
    struct merkle_path         path;
    const enum gz_err e = log_service_checkpoint_covering(bank->log, r->index, &note, &kept);
    if (e == GZ_MISSING) return GZ_BUSY;
    TRY(e);
    TRY(prefer_stamped(bank, db, &kept, &note, &out->stamp));
    TRY(chain_inclusion(log_service_chain(bank->log), r->index, kept.size, &path));
    TRY(add_consistency(bank, kept.size, out));
    out->checkpoint_size = kept.size;
    return proof_encode(r->index, &path, buf_bytes(&note), &out->text);
}

static enum gz_err encode(const struct bank *bank, const struct record *r,
                          const struct selection *s, const struct proved *proof, struct buf *out)
{
    DEFER(buf_fini) struct buf memory = {0};
    const struct bytes         stamp = buf_bytes(&proof->stamp);
    const struct certificate   c = {.suite = bank->suite,
                                    .entry = buf_bytes(&r->entry),
                                    .disclosures_n = s->n,
                                    .disclosures = s->list,
                                    .proof = buf_bytes(&proof->text),
                                    .has_consistency = proof->has_consistency,
                                    .consistency_n = proof->n,
                                    .consistency = proof->list,
                                    .timestamps_n = stamp.n > 0,
                                    .timestamps = &stamp};
    /* It is decoded again: its lists, a copy of each text, and the entry in and out of base64. */
    const size_t room = MEMORY_LEAST + 3 * (r->entry.n + s->plain.n + proof->text.n + stamp.n);
    TRY(buf_reserve(&memory, room));
    struct arena arena = {.p = memory.p, .cap = room};
    return certificate_encode(&c, &arena, out);
}

/* Checkpoints whose signatures have been verified, placed by their size. A loan's records lie under
 * several checkpoints, which loans of the same import share, and each has four signatures. */
enum { VERIFIED_CHECKPOINTS = 127 /* a prime, because batches have round sizes */ };
static struct checked_note verified_checkpoints[VERIFIED_CHECKPOINTS];
static pthread_mutex_t     verified_checkpoints_lock = PTHREAD_MUTEX_INITIALIZER;

static void copy_verified_checkpoint(const struct checked_note *from, struct checked_note *to)
{
    TURN_TAKE(verified_checkpoints_lock);
    *to = *from;
}

/* Whoever gets it must find it valid: only missing originals may be left open. */
static enum gz_err check(const struct proved *proof, struct bytes wire,
                         const struct certificate_choice *choice)
{
    DEFER(buf_fini) struct buf  memory = {0};
    struct verify_report        report;
    const struct policy_version open = {.version = 1, .policy = proof->policy};
    const struct policy_history history = {.n = 1, .versions = &open};
    const size_t                room = verify_arena_size(wire.n);
    TRY(buf_reserve(&memory, room));
    struct arena        arena = {.p = memory.p, .cap = room};
    const size_t        slot = proof->checkpoint_size % VERIFIED_CHECKPOINTS;
    struct checked_note own;
    copy_verified_checkpoint(&verified_checkpoints[slot], &own);
    const struct verify_given given = {&history, choice->files, choice->files_n, NULL, &own};
    TRY(verify_with(wire, &given, &arena, &report));
    copy_verified_checkpoint(&own, &verified_checkpoints[slot]);
    const bool is_left_open = report.result == VERIFY_INCOMPLETE && choice->files_n == 0;
    const bool is_whole = report.result == VERIFY_VALID || verify_lacks_only_witness(&report);
    return is_whole || is_left_open ? GZ_OK : GZ_CORRUPT;
}

/* The certificate is of the record as it was fixed; who gets it is told what came later. */
static enum gz_err find_correction(struct db *db, const struct record *r,
                                   struct issued_certificate *out)
{
    DEFER(record_fini) struct record by = {0};
    int64_t                          id;
    enum gz_err                      e = correction_latest(db, r->id, &id);
    if (e == GZ_OK) e = record_get_id(db, id, &by);
    if (e == GZ_OK) memcpy(out->corrected_by, by.uuid, sizeof by.uuid);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err issue_certificate(const struct bank *bank, struct db *db, struct bytes uuid,
                              const struct certificate_choice *choice,
                              struct issued_certificate *out, const char **why)
{
    DEFER(key_gate_leave) struct key_gate       *gate = key_gate_enter(bank->gate);
    DEFER(record_fini) struct record             r = {0};
    DEFER(record_parts_fini) struct record_parts parts = {0};
    DEFER(selection_fini) struct selection       s = {0};
    DEFER(proved_fini) struct proved             proof = {0};
    *why = "该证据编号无对应记录，请核对编号";
    TRY(record_get(db, uuid, &r));
    audit_note_certificate(r.matter_id);
    if (!r.has_index) return GZ_BUSY;
    TRY(prove(bank, db, &r, &proof));
    TRY(record_parts_open(bank, db, &r, &parts));
    TRY(gather(&parts, &s));
    s.kind = catalog_kind(bank->catalog, bytes_str(r.kind));
    TRY(choose_opened(&parts, choice, &s, out, why));
    TRY(find_correction(db, &r, out));
    TRY(encode(bank, &r, &s, &proof, &out->gzcert));
    out->policy = proof.policy;
    return check(&proof, buf_bytes(&out->gzcert), choice);
}

enum gz_err issue_original(const struct bank *bank, struct db *db, struct bytes uuid, unsigned n,
                           struct blob_reader **out, uint64_t *size)
{
    DEFER(key_gate_leave) struct key_gate     *gate = key_gate_enter(bank->gate);
    DEFER(record_fini) struct record           r = {0};
    DEFER(matter_keys_fini) struct matter_keys keys = {0};
    struct matter                              matter;
    struct record_file                         file;
    TRY(record_get(db, uuid, &r));
    TRY(record_get_file(db, r.id, n, &file));
    TRY(matter_get_id(db, r.matter_id, &matter));
    TRY(matter_keys_get(bank, db, &matter, &keys));
    if (keys.state[file.side] != GZ_OK) return lost(keys.state[file.side]);
    const enum gz_err e =
        blob_reader_open(bank_vault(bank, file.side), &keys.key[file.side], file.blob, out);
    if (e == GZ_OK) *size = file.size;
    if (e == GZ_OK) key_gate_lend(gate);
    return e == GZ_MISMATCH || e == GZ_MISSING ? GZ_CORRUPT : e;
}
