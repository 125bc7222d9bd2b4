#include "store/people/bank_identity.h"

#include <string.h>

#include "host/turn.h"

static pthread_mutex_t      lock = PTHREAD_MUTEX_INITIALIZER;
static struct bank_identity in_force, in_file;

struct bank_identity bank_identity_now(void)
{
    TURN_TAKE(lock);
    return in_force;
}

bool bank_identity_is_head_office(struct bytes unit)
{
    TURN_TAKE(lock);
    return unit.n > 0 && bytes_eq(unit, bytes_str(in_file.name));
}

static void copy_text_if_it_fits(struct bytes text, char *out, size_t size)
{
    memset(out, 0, size);
    if (text.n > 0 && text.n < size) memcpy(out, text.p, text.n);
}

void bank_identity_set(struct bytes name, struct bytes hotline, struct bytes name_in_file)
{
    TURN_TAKE(lock);
    copy_text_if_it_fits(name, in_force.name, sizeof in_force.name);
    copy_text_if_it_fits(hotline, in_force.hotline, sizeof in_force.hotline);
    copy_text_if_it_fits(name_in_file, in_file.name, sizeof in_file.name);
}
