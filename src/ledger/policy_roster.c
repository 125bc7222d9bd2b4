#include "ledger/policy_roster.h"

#include <string.h>

#include "base/text.h"

size_t policy_roster_quorum(enum roster_form form, size_t n)
{
    return (form == ROSTER_CHAIN ? 2 * n / 3 : n / 2) + 1;
}

/* --- Decoding --------------------------------------------------------------------------------- */

static bool is_blank(uint8_t c)
{
    return c == ' ' || c == '\t';
}

/* Returns an empty word at the end of the line. */
static struct bytes take_word(struct bytes *line)
{
    size_t from = 0;
    while (from < line->n && is_blank(line->p[from])) from++;
    size_t to = from;
    while (to < line->n && !is_blank(line->p[to])) to++;
    const struct bytes word = bytes_slice(*line, from, to);
    *line = bytes_slice(*line, to, line->n);
    return word;
}

/* Takes lines up to the next one with this keyword. *line is what follows the keyword. */
static bool take_line_of(struct bytes *text, const char *keyword, struct bytes *line)
{
    while (text->n > 0) {
        if (!bytes_take_line(text, line)) {
            *line = *text;
            text->n = 0;
        }
        if (bytes_eq(take_word(line), bytes_str(keyword))) return true;
    }
    return false;
}

static enum gz_err decode_witnesses(struct bytes text, struct policy_roster *r)
{
    for (struct bytes line; take_line_of(&text, "witness", &line); r->n++) {
        if (r->n == ROSTER_SEATS_MAX) return GZ_MISMATCH;
        struct roster_seat *seat = &r->seats[r->n];
        seat->label = take_word(&line);
        if (key_decode(take_word(&line), &seat->witness) != GZ_OK) return GZ_MISMATCH;
        seat->url = take_word(&line);
    }
    return GZ_OK;
}

/* All log keys bear the log's name, so only the address tells whose key one is. */
static enum gz_err assign_log_key(struct policy_roster *r, const struct key *log, struct bytes url)
{
    for (struct roster_seat *seat = r->seats; seat < r->seats + r->n; seat++) {
        if (!bytes_eq(seat->url, url)) continue;
        if (seat->log.public_n != 0) return GZ_MISMATCH;
        seat->log = *log;
        return GZ_OK;
    }
    return GZ_MISMATCH;
}

static enum gz_err decode_logs(struct bytes text, struct policy_roster *r)
{
    size_t n = 0;
    for (struct bytes line; take_line_of(&text, "log", &line); n++) {
        if (key_decode(take_word(&line), &r->log) != GZ_OK) return GZ_MISMATCH;
        r->log_url = take_word(&line);
        if (r->form == ROSTER_CHAIN) TRY(assign_log_key(r, &r->log, r->log_url));
    }
    return n == (r->form == ROSTER_CHAIN ? r->n : 1) ? GZ_OK : GZ_MISMATCH;
}

static enum gz_err decode_group(struct bytes text, struct policy_roster *r)
{
    struct bytes line, rest = text;
    uint64_t     quorum = 1;
    size_t       members = 0;
    if (!take_line_of(&rest, "group", &line)) {
        /* A bank alone or a single witness needs no group until another one joins. */
        r->group = BYTES_LIT("courts");
        r->quorum = 1;
        return r->n <= 1 ? GZ_OK : GZ_MISMATCH;
    }
    r->group = take_word(&line);
    const struct bytes threshold = take_word(&line);
    while (take_word(&line).n > 0) members++;
    if (members != r->n || take_line_of(&rest, "group", &line)) return GZ_MISMATCH;
    if (bytes_eq(threshold, BYTES_LIT("all"))) quorum = members;
    else if (!bytes_eq(threshold, BYTES_LIT("any"))) TRY(text_to_u64(threshold, members, &quorum));
    r->quorum = (size_t)quorum;
    const bool is_quorum =
        take_line_of(&text, "quorum", &line) && bytes_eq(take_word(&line), r->group);
    return is_quorum ? GZ_OK : GZ_MISMATCH;
}

enum gz_err policy_roster_decode(struct bytes text, enum roster_form form,
                                 struct policy_roster *out)
{
    struct policy_roster r = {.form = form};
    TRY(decode_witnesses(text, &r));
    TRY(decode_logs(text, &r));
    TRY(decode_group(text, &r));
    *out = r;
    return GZ_OK;
}

/* --- Encoding --------------------------------------------------------------------------------- */

static enum gz_err add_word(struct bytes word, struct buf *out)
{
    if (word.n > 0) TRY(buf_add_byte(out, ' '));
    return buf_add(out, word);
}

static enum gz_err add_key_line(const char *keyword, struct bytes label, const struct key *key,
                                struct bytes url, struct buf *out)
{
    TRY(buf_add_str(out, keyword));
    TRY(add_word(label, out));
    TRY(buf_add_byte(out, ' '));
    TRY(key_encode(key, out));
    TRY(add_word(url, out));
    return buf_add_byte(out, '\n');
}

static struct bytes label_of(const struct roster_seat *seat)
{
    return seat->label.n > 0 ? seat->label : bytes_str(seat->witness.name);
}

static enum gz_err add_group_lines(const struct policy_roster *r, struct buf *out)
{
    char quorum[TEXT_U64_SIZE];
    TRY(buf_add_str(out, "group"));
    TRY(add_word(r->group, out));
    TRY(add_word(bytes_str(text_of_u64(r->quorum, quorum)), out));
    for (size_t i = 0; i < r->n; i++) TRY(add_word(label_of(&r->seats[i]), out));
    TRY(buf_add_str(out, "\nquorum"));
    TRY(add_word(r->group, out));
    return buf_add_byte(out, '\n');
}

enum gz_err policy_roster_encode(const struct policy_roster *r, struct buf *out)
{
    const struct bytes none = {0};
    if (r->form == ROSTER_WITNESSED) TRY(add_key_line("log", none, &r->log, r->log_url, out));
    for (size_t i = 0; r->form == ROSTER_CHAIN && i < r->n; i++)
        TRY(add_key_line("log", none, &r->seats[i].log, r->seats[i].url, out));
    for (const struct roster_seat *seat = r->seats; seat < r->seats + r->n; seat++)
        TRY(add_key_line("witness", label_of(seat), &seat->witness, seat->url, out));
    return add_group_lines(r, out);
}

/* --- One change ------------------------------------------------------------------------------- */

/* Returns r->n if there is no such member. */
static size_t seat_position(const struct policy_roster *r, const char *name)
{
    size_t i = 0;
    while (i < r->n && strcmp(r->seats[i].witness.name, name) != 0) i++;
    return i;
}

const struct roster_seat *policy_roster_find(const struct policy_roster *r, const char *name)
{
    const size_t at = seat_position(r, name);
    return at == r->n ? NULL : &r->seats[at];
}

static bool is_printable_word(struct bytes word)
{
    for (size_t i = 0; i < word.n; i++)
        if (word.p[i] <= ' ' || word.p[i] > '~') return false;
    return word.n > 0;
}

enum gz_err policy_roster_put(struct policy_roster *r, const struct roster_seat *seat)
{
    size_t at = seat_position(r, seat->witness.name);
    if (!is_printable_word(seat->url)) return GZ_MALFORMED;
    for (size_t i = 0; i < r->n; i++)
        if (i != at && bytes_eq(r->seats[i].url, seat->url)) return GZ_CONFLICT;
    if (at == r->n) {
        if (r->n == ROSTER_SEATS_MAX) return GZ_LIMIT;
        /* The set-up commands sort the members by name, and so does this. */
        for (; at > 0 && strcmp(r->seats[at - 1].witness.name, seat->witness.name) > 0; at--)
            r->seats[at] = r->seats[at - 1];
        r->seats[at].label = (struct bytes){0};
        r->quorum = policy_roster_quorum(r->form, ++r->n);
    }
    r->seats[at].url = seat->url;
    r->seats[at].witness = seat->witness;
    r->seats[at].log = seat->log;
    return GZ_OK;
}

enum gz_err policy_roster_remove(struct policy_roster *r, const char *name)
{
    const size_t at = seat_position(r, name);
    if (at == r->n) return GZ_MISSING;
    if (r->n == 1) return GZ_LIMIT;
    r->quorum = policy_roster_quorum(r->form, --r->n);
    memmove(r->seats + at, r->seats + at + 1, (r->n - at) * sizeof r->seats[0]);
    return GZ_OK;
}
