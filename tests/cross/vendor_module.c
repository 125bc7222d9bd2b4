/* A maker's PKCS#11 module as an old system has it: linked against that system's glibc, with a
 * RUNPATH, and with a second library that only ld.so.cache knows. It passes on to SoftHSM. There
 * are no headers of that glibc here, hence the declarations. */
void       *dlopen(const char *file, int mode);
void       *dlsym(void *library, const char *name);
const char *vendor_backend(void);

enum { RTLD_NOW = 2, CKR_GENERAL_ERROR = 5 };

#if defined(SECOND_LIBRARY)
const char *vendor_backend(void)
{
    return "/usr/lib64/libsofthsm2.so";
}
#else
unsigned long get_functions(void *list) __asm__("C_GetFunctionList");

unsigned long get_functions(void *list)
{
    void *backend = dlopen(vendor_backend(), RTLD_NOW);
    if (backend == 0) return CKR_GENERAL_ERROR;
    return ((unsigned long (*)(void *))dlsym(backend, "C_GetFunctionList"))(list);
}
#endif
