#include "witness/log_correction_lookup.h"

#include "witness/log_inside.h"

size_t log_corrections_count(struct log_service *s)
{
    pthread_mutex_lock(&s->ledger_lock);
    const size_t n = ledger_count_corrections(chain_ledger(s->chain));
    pthread_mutex_unlock(&s->ledger_lock);
    return n;
}

static bool find_next_correction(const struct ledger *l, uint64_t entry_index,
                                 uint64_t *correction_index)
{
    const size_t n = ledger_count_corrections(l);
    uint64_t     of = 0, next = 0;
    size_t       low = 0;
    for (size_t high = n; low < high;) {
        const size_t middle = low + (high - low) / 2;
        ledger_correction_at(l, middle, &of, &next);
        if (of < entry_index || (of == entry_index && next <= *correction_index)) low = middle + 1;
        else high = middle;
    }
    if (low == n) return false;
    ledger_correction_at(l, low, &of, &next);
    if (of == entry_index) *correction_index = next;
    return of == entry_index;
}

bool log_find_next_correction_of_entry(struct log_service *s, uint64_t entry_index,
                                       uint64_t *correction_index)
{
    pthread_mutex_lock(&s->ledger_lock);
    const bool is_found =
        find_next_correction(chain_ledger(s->chain), entry_index, correction_index);
    pthread_mutex_unlock(&s->ledger_lock);
    return is_found;
}
