#include "app/litigation/import/import_kind.h"

const struct import_kind *const import_kinds[] = {&case_import_kind, &loan_import_kind, NULL};
