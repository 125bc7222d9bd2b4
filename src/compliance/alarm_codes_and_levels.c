#include "compliance/alarm_codes_and_levels.h"

#define ALARM_VARIES ALARM_NONE

static const struct alarm_row rows[ALARM_CODES] = {
#define ALARM(name, code, level, actor, ending, sentence, cause, remedy)                           \
    {code, ALARM_##level, ALARM_FOR_##actor, ALARM_ENDS_##ending, sentence, remedy},
#include "../../data/operation/alarms.tbl"
#undef ALARM
};

static const struct {
    const char *name, *label;
} levels[ALARM_LEVELS] = {{"none", ""}, {"yellow", "黄"}, {"orange", "橙"}, {"red", "红"}};

const struct alarm_row *alarm_row_of(enum alarm_code code)
{
    assert(code < ALARM_CODES);
    return &rows[code];
}

enum gz_err alarm_code_decode(struct bytes text, enum alarm_code *out)
{
    for (size_t i = 0; i < ALARM_CODES; i++) {
        if (!bytes_eq(text, bytes_str(rows[i].code))) continue;
        *out = (enum alarm_code)i;
        return GZ_OK;
    }
    return GZ_MISSING;
}

const char *alarm_level_name(enum alarm_level level)
{
    assert(level < ALARM_LEVELS);
    return levels[level].name;
}

const char *alarm_level_label(enum alarm_level level)
{
    assert(level < ALARM_LEVELS);
    return levels[level].label;
}

enum gz_err alarm_level_decode(struct bytes text, enum alarm_level *out)
{
    for (size_t i = 0; i < ALARM_LEVELS; i++) {
        if (!bytes_eq(text, bytes_str(levels[i].name))) continue;
        *out = (enum alarm_level)i;
        return GZ_OK;
    }
    return GZ_MISSING;
}

const char *alarm_responsible_role_name(enum alarm_responsible_role actor)
{
    static const char *const names[ALARM_ACTORS] = {"operator",   "chief",    "officer",
                                                    "protection", "security", "treasurer"};
    assert(actor < ALARM_ACTORS);
    return names[actor];
}

const char *alarm_end_condition_name(enum alarm_end_condition ending)
{
    static const char *const names[] = {"self", "noted", "compared"};
    assert(ending < COUNT_OF(names));
    return names[ending];
}
