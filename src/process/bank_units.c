#include "process/bank_units.h"

#include "process/process.h"
#include "store/people/closed_sub_branch_registry.h"

enum gz_err bank_units_configure(const struct config *config)
{
    DEFER(buf_fini) struct buf why = {0};
    for (size_t i = 0; i < config_count(config, "closed_branches"); i++) {
        const struct config *entry = config_map_at(config, "closed_branches", i);
        const char *name = config_text(entry, "name"), *successor = config_text(entry, "successor");
        if (closed_sub_branches_add(&closed_sub_branch_registry_get()->closed, bytes_str(name),
                                    bytes_str(successor)) == GZ_OK)
            continue;
        TRY(buf_addf(&why, "%s重复列出，或最终由自身承接：请更正\n", name));
        return process_say("bank", "已撤并的支行 (closed_branches)", GZ_MALFORMED, &why);
    }
    return GZ_OK;
}
