# The Debian package, made by ci/package: what `cmake --install` installs, and what only a package has (PACKAGE_ONLY):
# servers that are built, so that its users need no compiler, no Go and no pip.
set(PACKAGE_ONLY COMPONENT package EXCLUDE_FROM_ALL)
install(DIRECTORY "${CMAKE_BINARY_DIR}/bundle/servers/standin" "${CMAKE_BINARY_DIR}/bundle/servers/patroni"
  "${CMAKE_BINARY_DIR}/bundle/servers/renderer"
  DESTINATION "${CHAMBER_LIBEXEC}/servers" USE_SOURCE_PERMISSIONS ${PACKAGE_ONLY})
# Not `chamber`, for another project has a package of that name.
set(CPACK_PACKAGE_NAME chamber-harness)
install(FILES ci/copyright DESTINATION "share/doc/${CPACK_PACKAGE_NAME}" ${PACKAGE_ONLY})
install(DIRECTORY "${CMAKE_BINARY_DIR}/bundle/licences" DESTINATION "share/doc/${CPACK_PACKAGE_NAME}" ${PACKAGE_ONLY})
# postinst copies the AppArmor profile to /etc/apparmor.d where the parser supports it.
install(FILES ci/debian/apparmor-profile DESTINATION "${CHAMBER_SHARE}" ${PACKAGE_ONLY})
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA
  "${PROJECT_SOURCE_DIR}/ci/debian/postinst" "${PROJECT_SOURCE_DIR}/ci/debian/postrm")
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION TRUE)

set(CPACK_GENERATOR DEB)
set(CPACK_INSTALL_CMAKE_PROJECTS
  "${CMAKE_BINARY_DIR};${PROJECT_NAME};ALL;/" "${CMAKE_BINARY_DIR};${PROJECT_NAME};package;/")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES TRUE)
set(CPACK_PACKAGE_CONTACT "The authors of chamber")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Proves that an identity-and-secrets platform survives")
set(CPACK_PACKAGE_DESCRIPTION
"Brings up an isolated copy of a platform (Vault on Raft, PostgreSQL under Patroni, ZITADEL, MinIO) from real server
processes, puts load on it, hurts it on purpose and judges from what every client saw whether a promise was broken.
Vault, PostgreSQL, MinIO and ZITADEL are not in this package; `chamber servers get` obtains them.")

# One package for each distribution: their libraries have other names.
cmake_host_system_information(RESULT distribution QUERY DISTRIB_ID)
cmake_host_system_information(RESULT release QUERY DISTRIB_VERSION_ID)
execute_process(COMMAND dpkg --print-architecture OUTPUT_VARIABLE architecture OUTPUT_STRIP_TRAILING_WHITESPACE)
set(CPACK_DEBIAN_FILE_NAME
  "${CPACK_PACKAGE_NAME}_${PROJECT_VERSION}_${distribution}${release}_${architecture}.deb")
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_CONFLICTS chamber)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS TRUE)
# Patroni's modules are compiled for one version of Python, whose program is called as its package.
file(REAL_PATH /usr/bin/python3 python)
cmake_path(GET python FILENAME python)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "ca-certificates, ${python}, tzdata, unzip")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "docker.io | docker-ce, zstd, debootstrap")  # for --on kind
include(CPack)
