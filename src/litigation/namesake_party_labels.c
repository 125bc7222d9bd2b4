#include "litigation/namesake_party_labels.h"

#include <stdio.h>

#include "litigation/lenient_text_compare.h"

#define MARK_FRONT "（尾号"
#define MARK_BACK  "）"
enum { TAIL_MIN = 4, TAIL_MAX = 64 };

static struct bytes last_bytes(struct bytes text, size_t n)
{
    return n < text.n ? bytes_slice(text, text.n - n, text.n) : text;
}

void lengthen_id_suffix_to_distinguish_namesake(struct namesake_label_input *party,
                                                struct bytes                 other_name,
                                                struct bytes                 other_id_number)
{
    if (party->name.n == 0 || texts_compare_leniently(party->name, other_name) != TEXTS_SAME ||
        id_numbers_match(party->id_number, other_id_number))
        return;
    if (party->id_suffix_length < TAIL_MIN) party->id_suffix_length = TAIL_MIN;
    while (party->id_suffix_length < TAIL_MAX &&
           id_numbers_match(last_bytes(party->id_number, party->id_suffix_length),
                            last_bytes(other_id_number, party->id_suffix_length)))
        party->id_suffix_length++;
}

/* Returns the suffix that distinguishes this party from others of the same name: the last digits of
 * the identity number. It is empty if the party has no identity number. */
struct party_namesake_suffix party_namesake_suffix_of(const struct namesake_label_input *party)
{
    struct party_namesake_suffix mark = {""};
    const struct bytes           tail = last_bytes(party->id_number, party->id_suffix_length);
    if (tail.n == 0 || bytes_eq(party->id_number, party->name)) return mark;
    for (size_t i = 0; i < tail.n; i++)
        if (tail.p[i] >= 0x80) return mark;
    (void)snprintf(mark.text, sizeof mark.text, MARK_FRONT "%.*s" MARK_BACK, (int)tail.n,
                   (const char *)tail.p);
    return mark;
}

const char *party_label_with_namesake_suffix(const struct namesake_label_input *party,
                                             struct memory_pool                *pool)
{
    const struct party_namesake_suffix mark = party_namesake_suffix_of(party);
    char *label = pool_alloc(pool, party->name.n + strlen(mark.text) + 1);
    if (label == NULL) return "";
    if (party->name.n > 0) memcpy(label, party->name.p, party->name.n);
    memcpy(label + party->name.n, mark.text, strlen(mark.text) + 1);
    return label;
}

struct bytes party_label_strip_namesake_suffix(struct bytes label)
{
    for (size_t at = 0; at < label.n && bytes_ends(label, BYTES_LIT(MARK_BACK)); at++)
        if (bytes_starts(bytes_slice(label, at, label.n), BYTES_LIT(MARK_FRONT)))
            return bytes_slice(label, 0, at);
    return label;
}

static struct bytes id_number_digits_in_label(struct bytes label)
{
    const size_t at = party_label_strip_namesake_suffix(label).n;
    return at == label.n ? (struct bytes){0}
                         : bytes_slice(label, at + strlen(MARK_FRONT), label.n - strlen(MARK_BACK));
}

bool party_label_matches(struct bytes label, struct bytes name, struct bytes id_number)
{
    const struct bytes tail = id_number_digits_in_label(label);
    return tail.n > 0 &&
           texts_compare_leniently(name, party_label_strip_namesake_suffix(label)) == TEXTS_SAME &&
           text_ends_with_leniently(id_number, tail);
}

bool party_labels_differ(struct bytes a, struct bytes b)
{
    const struct bytes x = id_number_digits_in_label(a), y = id_number_digits_in_label(b);
    if (a.n == 0 || b.n == 0) return false;
    return !id_numbers_match(party_label_strip_namesake_suffix(a),
                             party_label_strip_namesake_suffix(b)) ||
           (x.n > 0 && y.n > 0 && !text_ends_with_leniently(x, y) &&
            !text_ends_with_leniently(y, x));
}
