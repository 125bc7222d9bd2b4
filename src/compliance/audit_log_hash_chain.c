#include "compliance/audit_log_hash_chain.h"

#include "base/text.h"

enum { PHONE_DIGITS = 11 };

struct audit_chain_head audit_chain_append_line(struct audit_chain_head before,
                                                struct bytes            line_json)
{
    struct hasher hasher;
    hasher_init(&hasher, SUITE_GM);
    hasher_add(&hasher, BYTES_OF(before.hash.b));
    hasher_add(&hasher, line_json);
    return (struct audit_chain_head){before.lines_n + 1, hasher_end(&hasher)};
}

const char *audit_chain_verdict_name(enum audit_chain_verdict verdict)
{
    static const char *const names[] = {"whole", "wrong", "cut", "rewritten"};
    return names[verdict];
}

enum audit_chain_verdict audit_chain_verify_against_saved_hash(const struct audit_chain_head *head,
                                                               const struct hash *current_hash)
{
    if (head->lines_n == 0) return AUDIT_INTACT;
    if (current_hash == NULL) return AUDIT_TRUNCATED;
    return hash_eq(head->hash, *current_hash) ? AUDIT_INTACT : AUDIT_REWRITTEN;
}

/* Counts the digits at the start of the text, and sets *end to the offset after the last one. With
 * `joins_groups`, single spaces between digits are skipped. */
static size_t count_leading_digits(struct bytes text, bool joins_groups, size_t *end)
{
    size_t n = 0;
    for (size_t at = 0; at < text.n;) {
        const bool     follows_digit = n > 0 && at == *end;
        const uint32_t r = text_next_rune(text, &at);
        if ((r >= '0' && r <= '9') || (r >= U'０' && r <= U'９')) {
            n++;
            *end = at;
        } else if (!joins_groups || !follows_digit || r != ' ') {
            break;
        }
    }
    return n;
}

void audit_mask_long_numbers(struct bytes text, size_t digits_min, char *out, size_t size)
{
    size_t n = 0;
    text.n = text_utf8_front(text);
    while (text.n > 0) {
        size_t       end = 0;
        struct bytes piece = BYTES_LIT("****");
        /* Digits separated by spaces also count as one number, because people type telephone and
         * card numbers in groups. */
        if (count_leading_digits(text, true, &end) < PHONE_DIGITS &&
            count_leading_digits(text, false, &end) < digits_min) {
            end = 0;
            const bool is_hidden = text_is_hidden_rune(text_next_rune(text, &end));
            piece = is_hidden ? BYTES_LIT(" ") : bytes_slice(text, 0, end);
        }
        if (n + piece.n >= size) break;
        memcpy(out + n, piece.p, piece.n);
        n += piece.n;
        text = bytes_slice(text, end, text.n);
    }
    out[n] = 0;
}
